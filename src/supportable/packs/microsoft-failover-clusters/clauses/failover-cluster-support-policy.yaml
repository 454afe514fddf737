document: failover-cluster-support-policy

applies:
  all:
    - {cluster.service: mscs}
    - {not: {workload.product: [exchange-server, sql-server]}}
    - {some: {nodes: {nodes.os.release: {at_least: windows-server-2012, at_most: windows-server-2022}}}}

clauses:
  - id: failover-cluster-support-policy.validate-again
    kind: duty
    party: customer
    modality: must
    act: validate-cluster
    when: [component-changed]
    says: must run the validation tests again when a node, storage hardware, a host bus adapter's firmware or driver, multipath software or a network adapter is added or changed
    section: Changes in Windows Server
    words: when a major component of the cluster is changed or updated
    asked:
      - when to rerun cluster validation
      - Am I expected to run Test-Cluster after an HBA driver update?
      - We are replacing a NIC and upgrading MPIO, what must we do to remain supported?
      - Which changes oblige the customer to revalidate a WSFC?
      - Whose job is it to repeat validation after adding a node or storage?

  - id: failover-cluster-support-policy.may-request-validation
    kind: duty
    party: support-provider
    modality: may
    act: request-validation-run
    when: [case-open]
    says: may ask for all or some of the validation tests to be run on a production cluster
    section: Changes in Windows Server
    words: request that you run the validation tests against a production cluster
    asked:
      - Microsoft support asks for validation report
      - Can Microsoft require Test-Cluster on our live cluster?
      - The CSS engineer wants the validation wizard run in production during our case, is that normal?
      - Could support demand the storage tests too, or only a subset?
      - May I ask a customer to validate their running WSFC for troubleshooting?
      - Under the failover cluster support policy, may Microsoft ask us to validate in production?
      - Could support want just a few validation tests rather than all?
      - Why am I being told to run cluster validation while users are online?
      - May I have the customer execute Test-Cluster on running Windows Server nodes?
      - Can the engineer insist on a complete validation pass during our incident?
      - Should we be prepared to validate the live WSFC when we phone Microsoft?

  - id: failover-cluster-support-policy.hyper-v-server
    kind: statement
    says: Microsoft supports failover clusters of Hyper-V Server 2016 and 2019 as it does those of Standard and Datacenter.
    section: More information
    words: "[the list of versions names Microsoft Hyper-V Server 2016 and 2019]"
    applies: {all: [{workload.product: hyper-v}, {every: {nodes: {nodes.os.edition: hyper-v-server, nodes.os.release: [windows-server-2016, windows-server-2019]}}}]}
    stance: allowed
    asked:
      - Free Hyper-V Server clustering
      - Can Hyper-V Server 2019 be in a failover cluster?
      - We run the free standalone hypervisor on our hosts, will Microsoft take a cluster case?
      - Is clustering on Hyper-V Server 2016 supported like on full Windows?
