# What `generate_programs.py` cannot take from endoflife.date. After an edit, run `make dates`.

# The tags of the source that name a vendor. A product without one has a name such as "the Drupal team".
vendors:
  adobe: Adobe
  alibaba: Alibaba
  amazon: Amazon
  apache: Apache
  apple: Apple
  atlassian: Atlassian
  bellsoft: BellSoft
  eclipse: Eclipse
  elastic: Elastic
  gitlab: GitLab
  google: Google
  hashicorp: HashiCorp
  ibm: IBM
  influxdata: InfluxData
  jetbrains: JetBrains
  microsoft: Microsoft
  mikrotik: MikroTik
  mozilla: Mozilla
  nutanix: Nutanix
  oracle: Oracle
  palo-alto-networks: Palo Alto Networks
  progress: Progress
  proxmox: Proxmox
  red-hat: Red Hat
  sap: SAP
  sonarsource: SonarSource
  stormshield: Stormshield
  suse: SUSE
  veritas: Veritas
  vmware: VMware

left_out:
  # They end with their Windows, which a pack dates.
  - internet-explorer
  - windows-nano-server
  - windows-powershell
  - windows-server-core
  # A pack has its releases and its upgrades, and Proxmox and Red Hat maintain builds of their own.
  - ceph
  # Nearly every kernel is a distribution's.
  - linux-kernel
  # Releases that are more than numbers, such as 4.9-lts, outlast the plain ones. `policy import-dates` tells them apart.
  - mule-runtime
  - nutanix-prism
  - pan-cortex-xdr
  - zerto

# Short names and ordinary words that mean nothing else in a list of software. The list is model-labelled.
allowed: [alpine, angular, bind, fedora, git, jetty, lua, puppet, qt, rails, rancher, samba, tfs, varnish, vue]

# No distribution ships these, so the vendor's date counts on Linux too. The list is model-labelled.
never_packaged: [
  artifactory, azure-devops-server, bamboo, bitbucket, commvault, controlm, filemaker, jfrog-xray, jira-service-management, looker,
  magento, nutanix-files, omnissa-horizon, oracle-apex, plesk, red-hat-ansible-automation-platform, red-hat-satellite, sonarqube-community,
  sonarqube-server, suse-manager, umbraco, visual-cobol, visual-studio, vmware-harbor-registry, vmware-srm, youtrack,
]

# The keys of program_dates/data/products.yaml. A list is added to the generated one.
products:
  # Titles that are ordinary words, or that people do not write
  bind-9: {title: BIND, vendor: ISC, vendor_words: [ISC]}
  emberjs: {title: Ember.js}
  envoy: {title: Envoy Proxy}
  go: {title: Golang}
  ibm-i: {title: IBM i, names: [i5/OS]}
  react: {title: React.js, names: [ReactJS]}
  salt: {title: SaltStack, editions: [Salt]}
  # Other names and editions
  ansible-core: {names: [Ansible]}
  vmware-photon: {names: [Photon OS], editions: [OS]}
  sonarqube-community: {names: [SonarQube]}
  sonarqube-server: {names: [SonarQube]}
  fedora: {editions: [Server, Workstation]}
  truenas: {editions: [SCALE, CORE, Community, Enterprise]}
  # Appliances that the source files as applications, and the reverse
  opnsense: {is_appliance: true}
  proxmox-datacenter-manager: {is_appliance: true}
  proxmox-mail-gateway: {is_appliance: true}
  kde-plasma: {is_appliance: false}
  # On Windows, the name is that of a client, a tool or a library
  apache-subversion: {is_only_named: true}
  duckdb: {is_only_named: true}
  mattermost: {is_only_named: true}
  pgadmin: {is_only_named: true}
  rocket-chat: {is_only_named: true}
  sqlite: {is_only_named: true}
