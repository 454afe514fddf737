document: windows-upgrade-paths

applies: {all: [{workload.product: [file-server, hyper-v, dhcp-server, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: windows-upgrade-paths.in-place
    kind: statement
    says: A server outside a cluster is upgraded in place by at most two releases, and to Windows Server 2025 from 2012 R2 or later.
    section: Supported in-place upgrade paths by version
    words: "[up to two versions at a time; to 2025 up to four]"
    applies: {cluster.service: none}
    asked:
      - Windows Server in-place upgrade paths
      - Can I upgrade 2012 R2 directly to 2022 or 2025?
      - We have a standalone 2008 R2 box, how many hops to a current version?
      - How many versions can setup skip on a non-clustered server?

  - id: windows-upgrade-paths.restrictions
    kind: statement
    says: An in-place upgrade cannot change the language, switch between Server Core and Desktop Experience, or go from Datacenter to Standard; it may go from Standard to Datacenter.
    section: Upgrade restrictions for licensed versions of Windows Server
    words: "[the list of restrictions]"
    asked:
      - Core to GUI during in-place upgrade
      - Can I downgrade Datacenter to Standard when upgrading Windows Server?
      - Keep files and apps is greyed out with English media on a German server, why?
      - May I switch edition from Standard to Datacenter while upgrading the OS?
