# The age of the Hyper-V hosts under guests for which no requirement reads it.

context:
  nodes.hypervisor: hyper-v
  any: [{nodes.os.release: {at_most: windows-server-2012-r2}}, {nodes.os.release: {family: [rhel, sles, ubuntu, oracle-linux]}}]

topics:
  hyper-v-hosts-without-updates: {name: Hyper-V hosts on Windows Server 2012 R2 or earlier, formerly: Hyper-V hosts of Windows Server 2012 R2 or older}

implied:
  - when: {nodes.hypervisor_version: ["2008", 2008 R2, "2012", 2012 R2]}
    uses: hyper-v-hosts-without-updates
    because: the hosts' release
