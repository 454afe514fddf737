document: exchange-dac-mode

applies: {workload.product: exchange-server, workload.release: ["2013", "2016", "2019", subscription-edition], workload.topology: database-availability-group, cluster.service: mscs}

clauses:
  - id: exchange-dac-mode.enabled
    kind: recommendation
    says: Datacenter Activation Coordination mode should be enabled for every DAG with two or more members that uses continuous replication.
    section: opening
    words: should be enabled for all DAGs with two or more members
    applies: {count: {nodes: {at_least: 2}}}
    requires: {cluster.dac_mode: true}
    asked:
      - Enable DAC mode on a DAG
      - Should I set DatacenterActivationMode to DagOnly?
      - How do we prevent Exchange split brain after the primary datacenter comes back?
      - Is DAC worth turning on for a two-node single-site DAG?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: subscription-edition, topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
      fails:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: false}, nodes: [{}, {}]}
      unknown:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{}, {}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: false}, nodes: [{}]}
        - {workload: {product: other, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2016", topology: cluster-continuous-replication}, cluster: {service: mscs, dac_mode: true}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: veritas-cluster-server, dac_mode: true}, nodes: [{}, {}]}

  - id: exchange-dac-mode.off-with-third-party-replication
    kind: recommendation
    says: With third-party replication, Datacenter Activation Coordination mode should stay disabled unless the replication vendor specifies it.
    section: opening
    words: "[paraphrase: not for third-party replication unless its vendor says so]"
    applies: {replication.mechanism: third-party-api}
    requires: {cluster.dac_mode: false}
    asked:
      - DAC mode with third-party replication
      - Should DagOnly be set when the SAN replicates the Exchange databases?
      - Our DAG uses EMC array replication, do we enable Datacenter Activation Coordination?
      - When should DAC be left disabled?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: false}, replication: {mechanism: third-party-api}}
      fails:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, replication: {mechanism: third-party-api}}
      unknown:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs}, replication: {mechanism: third-party-api}}
      not-applicable:
        - {workload: {product: exchange-server, release: "2016", topology: database-availability-group}, cluster: {service: mscs, dac_mode: true}, replication: {mechanism: continuous-replication}}
