# Phrases for the system requirements of SLE High Availability.

context: {nodes.os.release: {family: sles}, cluster.service: pacemaker}

terms:
  time-server: "(ntp|chrony|time) (server|source)"
  secondary-address: "((secondary|alias) (ip [address]|address)|ip alias)"

topics:
  network-without-multicast:
    name: a network without multicast
    formerly: a network that does not carry multicast
    phrases: ["(switch|network) (block|drop|filter) multicast"]
    matches: [SLES 15 SP7 Pacemaker cluster whose switches block multicast]
  slow-cluster-network:
    name: a cluster network slower than 100 Mbit/s
    phrases: ["(less than|below|under|slower than) 100 (mbit [s]|mbps)", "10 (mbit [s]|mbps)"]
    also: ["(link|network|interconnect|heartbeat)"]
    matches: [SLES 15 SP7 Pacemaker cluster on a 10 Mbit link]
  one-fencing-device-per-node:
    name: one fencing device for each node
    phrases: ["(only|just) one (stonith|fence|fencing) device (per|for each) node"]
    matches: [SLES 15 SP7 Pacemaker cluster with only one STONITH device per node]
  missing-sles-module:
    name: a node without a module or extension that the cluster needs
    phrases: ["<no> (basesystem|server application) module", "<no> (ha|high availability) extension"]
    matches: [SLES 15 SP7 Pacemaker cluster without the Server Applications Module]
  one-path-to-nfs:
    name: an NFS share with a single network path
    formerly: an NFS share that is reached by one path
    phrases: ["(single|one|non-redundant) [network] path to {=nfs}"]
    matches: [SLES 15 SP7 Pacemaker cluster with a single path to the NFS share]
  shared-disks-without-raid:
    name: shared disks without mirroring or RAID
    phrases: ["shared! (<disk>|storage) without (raid|mirroring)"]
    unless: [sbd]
    matches: [SLES 15 SP7 Pacemaker cluster on shared disks without RAID]
  storage-against-its-instructions:
    name: shared disks that are not set up according to the manufacturer's instructions
    formerly: shared disks that are not set up as their manufacturer instructs
    phrases: ["(storage|array|san) [is] [(set up|configured)] (against|contrary to) (manufacturer|vendor) instruction"]
    matches: [SLES 15 SP7 Pacemaker cluster with the array configured against the vendor instructions]
  drbd-backing-device-access:
    name: direct access to the DRBD backing device
    formerly: direct access to the backing device of DRBD
    phrases: ["(mount|access|write to|read from) [drbd] backing (device|disk) [directly]"]
    near: ["{=drbd}"]
    matches: ["SLES 15 SP7 Pacemaker cluster with DRBD, can I mount the backing device?"]
  time-server-in-the-cluster:
    name: a node as the time server of its cluster
    phrases: ["[one] [cluster] node (as|is) <time-server>", "<time-server> (on|inside|in) [one] (cluster node|node|cluster)"]
    matches: [SLES 15 SP7 Pacemaker cluster with one node as the NTP server]
  nodes-in-different-time-zones:
    name: nodes with different time zones
    phrases: ["<different> time-zone"]
    matches: [SLES 15 SP7 Pacemaker nodes in different time zones]
  secondary-node-address:
    name: a secondary IP address as the node address
    formerly: a secondary IP address as the address of a node
    phrases: ["(corosync|heartbeat|ring|node address) ~ [(bound|run|use)] [to] <secondary-address>", "<secondary-address> for (corosync|heartbeat)"]
    matches: [SLES 15 SP7 Pacemaker cluster with corosync on a secondary IP address]
    not: [SLES 15 SP7 Pacemaker cluster that moves a secondary IP address]
  nodes-not-in-hosts-file:
    name: nodes that are not listed in /etc/hosts
    phrases: ["<no> [(entry|listed) in] (etc hosts|hosts file) [entry]"]
    also: ["(dns|only)"]
    matches: [SLES 15 SP7 Pacemaker cluster without /etc/hosts entries]
  no-ssh-between-nodes:
    name: nodes that cannot reach each other over SSH
    formerly: nodes that cannot reach each other by SSH
    phrases: ["<no> ssh [access] between [cluster] <node>", "ssh [is] (blocked|disabled) between [cluster] <node>"]
    matches: [SLES 15 SP7 Pacemaker cluster without SSH between the nodes]
  ssh-with-passwords:
    name: SSH between the nodes with passwords only
    phrases: ["<no> passwordless ssh"]
    matches: [SLES 15 SP7 Pacemaker cluster without passwordless SSH]
  ssh-agent-forwarding:
    name: SSH agent forwarding instead of keys on the nodes
    formerly: SSH agent forwarding in place of keys on the nodes
    phrases: ["[ssh] agent forwarding"]
    matches: [SLES 15 SP7 Pacemaker cluster with SSH agent forwarding]
