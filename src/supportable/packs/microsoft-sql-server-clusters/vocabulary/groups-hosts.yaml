# What the servers, instances and databases of an availability group need.
context: {workload.topology: availability-group}

terms:
  group: "(ag|aoag|availability group)"
  is-off: "[is] (not enabled|disabled|off|only enabled|enabled only)"

topics:
  replica-outside-cluster:
    name: a replica on a server outside the cluster
    phrases: ["{=(replica|secondary) ~} (outside [of]|not (in|part of|joined to|member of)) (cluster|wsfc)"]
    unless: ["(distributed|read-scale|cluster-less|witness)"]
    matches: ["SQL 2022 AG with a secondary outside the cluster"]
  dedicated-replica-adapter:
    name: a dedicated network adapter for the availability group
    formerly: a network adapter for the availability group alone
    phrases: ["dedicated (nic|network (adapter|card))"]
    unless: ["(iscsi|heartbeat|back-up)"]
    matches: ["SQL 2022 AG with a dedicated NIC"]
  separate-replica-network:
    name: a dedicated network between the replicas
    formerly: a network of their own between the replicas
    phrases: ["(separate|dedicated) (replication|mirroring|end-point|hadr) (network|link|vlan)", "(separate|dedicated) (network|link|vlan) for (replication|mirroring|hadr|end-point) [traffic]"]
    matches: ["SQL 2022 AG with a separate replication network"]
  unencrypted-endpoints:
    name: unencrypted connections between replicas
    formerly: connections between replicas without encryption
    phrases: ["unencrypted [mirroring] end-point", "end-point (<no> encryption|encryption <is-off>)"]
    matches: ["SQL 2022 AG with unencrypted endpoints"]
  replica-short-of-space:
    name: a replica without enough disk space for all databases
    formerly: a replica without disk space for all databases
    phrases: ["(not enough|insufficient|too little) [disk] space"]
    unless: ["(back-up|witness|tempdb)"]
    matches: ["SQL 2022 AG with not enough disk space on the secondary"]
  different-resource-governor-settings:
    name: replicas with different Resource Governor settings
    formerly: replicas with different settings of Resource Governor
    phrases: ["<different> resource governor (configuration|setting)"]
    matches: ["SQL 2022 AG with different Resource Governor settings"]
  always-on-disabled:
    name: an instance on which Always On is not enabled
    phrases: ["(hadr|always-on feature) <is-off>"]
    matches: ["SQL 2022 AG with HADR disabled on the secondary"]
  filestream-disabled-on-replica:
    name: a FILESTREAM database without FILESTREAM enabled on every replica
    formerly: FILESTREAM in a database, and not on every replica
    phrases: ["filestream <is-off> on (secondary|one) [replica]"]
    matches: ["SQL 2022 AG with FILESTREAM disabled on the secondary"]
  contained-authentication-disabled:
    name: contained databases without contained database authentication on every replica
    formerly: contained databases without their authentication on every replica
    phrases: ["contained <database> authentication <is-off> on (secondary|one) [replica]"]
    matches: ["SQL 2022 AG with contained database authentication disabled on the secondary"]
  listener-without-spn:
    name: Kerberos for a listener without an SPN on the service account
    phrases: ["(<no>|missing) spn"]
    near: ["kerberos"]
    matches: ["SQL 2022 AG with Kerberos without an SPN"]
  endpoint-kerberos:
    name: Kerberos between the endpoints of the replicas
    phrases: ["kerberos [authentication] (between|for|on) [mirroring] end-point"]
    matches: ["SQL 2022 AG with Kerberos between the endpoints"]
  replica-on-fci-without-shared-storage:
    name: a replica on a failover cluster instance without shared storage
    phrases: ["{=replica on} (fci|[fail-over] cluster instance) <no> shared (storage|disk)"]
    matches: ["SQL 2022 AG with a replica on an FCI without shared storage"]
  server-name-mismatch:
    name: a SQL Server name that differs from the Windows computer name
    formerly: a server name in SQL Server that is not that of Windows
    phrases: ["server-name [(is|does)] (not match|differ from|different from) [windows] (host-name|computer name)"]
    matches: ["SQL 2022 AG where the server name does not match the hostname"]
  resources-in-group-role:
    name: additional resources or dependencies in the availability group's cluster role
    formerly: further resources or dependencies in the role of an availability group
    phrases: ["(generic (service|script|application)|[(additional|extra|third-party|custom)] (resource|dependency)) (in|into|to|of) {=<group>} (role|resource group)"]
    matches: ["SQL 2022 AG with a generic service in the AG role"]
  no-control-of-cluster:
    name: an instance without full control of the cluster
    phrases: ["(<no> full control|read-only (access|permission)) (of|to|on|over) (cluster|wsfc)"]
    matches: ["SQL 2022 AG without full control of the cluster"]
  single-user-database:
    name: a database in single-user or restricted mode
    phrases: ["(single-user|restricted-user) [mode]"]
    near: ["<database>"]
    matches: ["SQL 2022 AG with a database in single-user mode"]
  dropping-group-database:
    name: dropping a database that belongs to an availability group
    phrases: ["(drop|delete) <database> {=... (in|belong to|part of) ... <group>}"]
    unless: ["(remove|after|from)"]
    matches: ["Can I drop a database that is in a SQL 2022 AG?"]
  different-tde-certificates:
    name: replicas with different TDE certificates
    formerly: replicas with different certificates for TDE
    phrases: ["<different> tde (certificate|key)"]
    matches: ["SQL 2022 AG with different TDE certificates"]
  report-server-without-hotfix:
    name: a report server without the .NET 3.5 SP1 hotfix for Always On
    formerly: a report server without the hotfix of .NET 3.5 SP1 for Always On
    phrases: ["<no> [hotfix] kb 2654347"]
    matches: ["SQL 2022 AG with SSRS without KB 2654347"]
  replicas-on-several-fcis:
    name: replicas on several failover cluster instances
    phrases: ["(between|across) (two|multiple|several) (fcis!|[fail-over] cluster instances!)", "(both|all) replica (on|be) (fcis!|[fail-over] cluster instances!)"]
    matches: ["SQL 2022 AG between two FCIs"]
  dtc-for-existing-group:
    name: enabling distributed transactions in an existing availability group
    formerly: switching on distributed transactions in an existing availability group
    phrases: ["(enable|add|switch on|turn on) (dtc|msdtc) [support] {=(on|for|in|to)} existing {=... <group>}"]
    matches: ["Can I enable DTC on an existing SQL 2019 AG?"]
  azure-listener-without-routing:
    name: a single-subnet listener in Azure without a load balancer or DNN
    formerly: a listener in one subnet of Azure without load balancer or DNN
    phrases: ["<no> [internal] load balancer (or|and|nor) [<no>] dnn"]
    when: {nodes.cloud: azure}
    near: ["(single|one|same) subnet"]
    matches: ["SQL 2022 AG in Azure in a single subnet without a load balancer or DNN"]

phrases:
  - say: ["[(two|three|multiple|different)] (availability zone|zones!|azs!)", "(multi|cross) (zone|az)"]
    when: {nodes.cloud: azure}
    unless: ["(one|single|same) [availability] zone"]
    uses: availability-zones
  - {say: ["(two|multiple|different|second|another) {names} region", "(multi|cross) region"], when: {nodes.cloud: azure}, uses: several-regions}
