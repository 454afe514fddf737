document: gce-hana-scale-out

applies: {all: [{workload.product: sap-hana, workload.topology: scale-out-system-replication, cluster.service: pacemaker}, {some: {nodes: {nodes.cloud: google-cloud, nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: gce-hana-scale-out.zones
    kind: statement
    says: >-
      In Google Cloud, a scale-out SAP HANA system on RHEL spans zones, with a majority maker and its virtual IP address on an internal load
      balancer.
    section: The system that this guide deploys
    words: full zone-redundancy with an additional instance acting as a majority maker
    asked:
      - HANA scale-out HA on GCP
      - Do I need a majority maker VM for HANA scale-out in Google Cloud?
      - Building multi-zone HANA with Pacemaker on Compute Engine, how does the VIP move?
      - Is an ILB used for the floating IP of a Red Hat HANA cluster on GCE?
