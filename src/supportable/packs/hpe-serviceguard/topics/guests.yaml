parts:
  - of: serviceguard-11.20.10.guests-not-hosts
    example: {cluster: {service: serviceguard, version: "11.20.10"}, nodes: [{hypervisor: vmware}]}
    examples:
      holds:
        - {cluster: {service: serviceguard, version: "11.20.10.0.1"}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: serviceguard, version: "11.20.10"}, nodes: [{hypervisor: hyper-v}, {hypervisor: vmware}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: serviceguard, version: "0.0.1"}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: serviceguard, version: "11.20.20"}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: serviceguard, version: "11.20.10"}, nodes: [{hypervisor: hyper-v}]}
    rules:
      - {uses: serviceguard-on-esx-hosts, caps: not-supported, failed: Serviceguard would run on the ESX host., fix: Run it in the guests.}
  - of: serviceguard-11.20.guests
    example: {cluster: {service: serviceguard, version: "11.20.20"}}
    examples:
      holds: [{cluster: {service: serviceguard, version: "11.20.20.0.1"}}]
      not-applicable:
        - {cluster: {version: "11.20.20", service: mscs}}
        - {cluster: {service: serviceguard, version: "0.0.1"}}
        - {cluster: {service: serviceguard, version: "12"}}
    rules:
      - {uses: physical-and-virtual-nodes}
