document: cluster-rolling-upgrade

# What the page says of Hyper-V holds for single hosts, too.
applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: cluster-rolling-upgrade.no-lbfo
    kind: statement
    says: Starting with Windows Server 2022, a Hyper-V virtual switch is not supported on an LBFO NIC team; Switch Embedded Teaming (SET) replaces it.
    section: Step 2
    words: LBFO teams are no longer supported with Hyper-V in Windows Server 2022
    stance: not-allowed
    asked:
      - LBFO vSwitch on Server 2022
      - Can I bind a Hyper-V switch to an LACP NIC team on 2025?
      - Creating an external switch on our team fails after the upgrade, must we convert to SET?
      - Is classic New-NetLbfoTeam teaming still supported under Hyper-V?

  - id: cluster-rolling-upgrade.configuration-version
    kind: statement
    says: On Windows Server 2022 and later a virtual machine needs configuration version 8.0 or later.
    section: Requirements and limitations
    words: VM configuration versions older than 8.0
    stance: required
    asked:
      - minimum VM version on Hyper-V 2022
      - Will version 5.0 VMs run on Windows Server 2022?
      - Guests created on 2012 R2 refuse to migrate to the new host, why?
      - Do I need Update-VMVersion before upgrading the cluster to 2022 or 2025?
