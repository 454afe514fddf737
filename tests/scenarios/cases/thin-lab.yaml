# A sample: a lab with too few stated facts.
deployment: thin-lab
workload: {product: exchange-server, release: "2007", edition: enterprise, service_pack: 1}
cluster: {service: mscs}
