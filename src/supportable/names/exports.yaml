# How the headers and rows of inventory exports are composed. The headers of particular tools are under `exports` in the packs.
# Headers are compared in lower case, without spaces, punctuation or a trailing number.

# Headers that are composed of known words, as regular expressions. They have lower priority than those that a pack lists.
patterns:
  machine: (primary|guest|short)?(server|host|computer|machine|device|node|vm|asset|display|endpoint|dns|netbios)+(fqdn|name)?
  instance: (sql|mssql|sqlserver|db|database)instance(name)?
  system: (current|guest|installed|device|server|running|detected)?(os|operatingsystem|platform|distribution|distro)(full|pretty|display|name|caption|platform|type|family|description|distribution)*|(gast|server)?(systemedexploitation|betriebssystem)(du|de|des|la)*(pc|poste|serveur|machine|vm|installe|server|servers|rechner|rechners)?
  cluster: .*(cluster|wsfc|availabilitygroup).*

# Parts of headers, as regular expressions.
parts:
  # Listed headers of clusters that can also identify a single machine.
  machine or cluster: ciid|deployment(id)?|virtualserver(name)?
  # The subject of a header, which precedes one of the `attributes`.
  system: current|guest|installed|device|os|operatingsystem|platform|distribution|distro
  product: current|installed|product|application|app|software|database|db|dbms|engine|instance
  # With these words a header with "cluster" names a property of the cluster, or a cluster of something else.
  no failover cluster: >-
    rule|type|status|state|role|version|size|count|nodes|numberof|address|ip$|class|software|service|mode|level|quorum|witness|valid|
    owner|group$(?<!availabilitygroup)|disk|node$|clustered|host|esx|vmware|vsphere|vcenter|hypervisor|nutanix|proxmox|compute|
    datastore|storage|kubernetes|k8s
  # A header with one of these is about other software, whose vendor may also make cluster software or a hypervisor.
  other software: >-
    backup|sicherung|sauvegarde|respaldo|monitor|(u|ue|ü)berwach|supervis|antivir|virenschutz|^(av|edr)(product|software|vendor)?$|
    publisher|herausgeber|(e|é)diteur|(package|software|program)(vendor|manufacturer|provider)
  # The name of the programs that GLPI's agent has found, under `Software - Name`.
  installed software: (software|logiciels)(name|nom)
  # The header or JSON key of a list of software. osquery's logs have their rows under `snapshot`, `columns` or `diffResults`.
  list of software: >-
    (ansible_?)?(installed_?|installierte)?(softwares?|packages|pkgs|rpms|programs|programme|applications|apps|logiciels|pakete)_?
    (installed|installes|names?|nom|list|inventory)?|snapshot|columns|diffresults
  # What precedes "version" in a list with one row for each machine and program.
  listed program: (columns|display|packages?|pkg|softwares?|program|app|application|product)?
  # The words around an application's name, above a column that says whether a machine has it.
  presence: is|has|runs|service|present|installed|detected|found|running|discover(y|ed)|instances?|count
  # Parts of the names that people give to clusters of hosts.
  cluster of hosts: esx|vmw|vsphere|vcenter|vsan|vxrail|nutanix|ntnx|ahv|proxmox|pve|kvm|xen|ovirt|compute
  # Only a list of virtual machines has such a column, and its plain `Cluster` is one of hosts.
  guests: vcpus?|numcpu|powerstate|esxi?host|vmhost|vcenter|resourcepool|vmwaretools|toolsstatus

# Suffixes of headers that give part of a release.
attributes:
  version: (major|full)?(version|ver|release|build)+(no|number|level|string)?
  major: (version|release)?major(version|ver|release)?
  minor: (version|release)?minor(version|ver|release)?
  service_pack: (servicepack|sp)(level)?|productlevel
  cumulative_update: (cumulativeupdate|cu)(level)?
  edition: edition(name)?

# Lists with one row for each machine and installed program. Each header is a regular expression for all of it as written, in any case.
# A list is a tool's if it has `program` and all `signs`. `details` are the program's version, release and publisher. A proposed
# mapping marks the `ignored` ones so. Without one of the headers in `machine`, the usual ones name the machine.
software_lists:
  # Its manual, "Available inventory fields". Version 5 puts `wazuh.` before `agent.`.
  Wazuh's dashboard:
    program: package\.name
    signs: [package\.version]
    machine: ['(wazuh\.)?agent\.name', '(wazuh\.)?agent\.id']
    details: ['package\.(version|vendor)']
    ignored: ['package\..*', 'wazuh\.(cluster|schema)\..*', '(wazuh\.)?agent\.version', _index]
  # `GET /syscollector/AGENT/packages`.
  Wazuh's API:
    program: name
    signs: [agent_id, version, format|vendor]
    machine: [agent_id]
    details: [version, vendor]
    ignored: [description, location, source, section, format, architecture]
  # The tables' files under `specs/`. Fewer columns are recognised by their values, like the list of any other scanner.
  osquery's rpm_packages, deb_packages and programs:
    program: (columns\.)?name
    signs:
      - (columns\.)?version
      - (columns\.)?(sha1|epoch|package_group|admindir|maintainer|install_location|install_source|uninstall_string|identifying_number)
      - (columns\.)?(release|revision|arch|publisher|install_date|language)
    details: ['(columns\.)?(version|release|vendor|maintainer|publisher)']
    ignored: ['(columns\.)?(source|arch|status|revision|section|package_group|install_location|install_source|uninstall_string)']
  # The table DeviceTvmSoftwareInventory of advanced hunting, and "Export software inventory assessment per device".
  Microsoft Defender:
    program: SoftwareName
    signs: [SoftwareVendor, SoftwareVersion, DeviceId|DeviceName|OSPlatform]
    machine: [DeviceName, DeviceId]
    details: [SoftwareVendor, SoftwareVersion]
    ignored: [ProductCodeCpe, DiskPaths, RegistryPaths]
  # "Intune reports and properties available using Graph API".
  Intune's AppInvRawData:
    program: ApplicationName
    signs: [ApplicationVersion, DeviceId|DeviceName, ApplicationPublisher|ApplicationKey|OSDescription|Platform]
    machine: [DeviceName, DeviceId]
    details: [ApplicationPublisher, ApplicationVersion]
    ignored: [ApplicationId, ApplicationShortVersion]
  # The rows that `json_machines` makes.
  GLPI's agent:
    program: softwares\.name
    signs: [softwares\.version]
    machine: [hardware\.name]
    details: ['softwares\.(version|publisher)']
    ignored: []

# GLPI's agent writes a JSON document for each machine (glpi-project/inventory_format). Below the key `inside`, it gives a row for
# each entry of the list `programs`, with these of its `members`. Every row also has the `cells` of the machine.
json_machines:
  signs: [deviceid, content]
  inside: content
  programs: softwares
  members: [name, version, publisher]
  cells: [
    hardware.name, hardware.vmsystem, operatingsystem.full_name, operatingsystem.name, operatingsystem.version, databases_services,
  ]

# States of decommissioned machines.
retired: [
  non-active, retired, disposed, decommissioned, absent, stolen, scrapped, end of life, deleted, sold, archived, inactive, removed,
  außer Betrieb, ausgemustert, stillgelegt, verschrottet, entsorgt, abgebaut, ausgeschieden, inaktiv, gelöscht, retiré, hors service,
  mis au rebut, supprimé, réformé, retirado, dado de baja, fuera de servicio, eliminado, obsoleto, de baja, dismesso, ritirato,
  fuori servizio, desativado, buiten gebruik, afgevoerd, decommissioning, terminated,
]

# Operating systems of desktops, which no pack covers. `name` must be a non-empty string of `other_systems` in the base pack.
desktops:
  - {name: Windows desktop, pattern: '(?i)\bwin(dows)?[ _-]?(xp|vista|7|8(\.1)?|1[01](?!\.0)|nt workstation)(?![\d])'}
  # The builds that endoflife.date has for Windows 10 and 11, but not for Windows Server.
  - {name: Windows desktop, pattern: '(?i)^windows 10\.0\.(1904[345]|22000|22621|22631|26200|26300|28000)\b'}
  - {name: macOS desktop, pattern: '(?i)\bmac ?os'}

# Words that are no passwords where they stand in an inventory, as regular expressions that ignore letter case.
harmless:
  # Operating systems and appliances. A row with one of them describes a machine, even if nothing here has its dates.
  systems: >-
    linux|unix|windows|[a-z]*bsd|appliance|firmware|embedded|proprietary|android|alpine|arch|gentoo|slackware|mageia|mandriva|nixos|
    flatcar|coreos|bottlerocket|talos|photon|raspbian|kali|illumos|omnios|smartos|openvms|netware|irix|vxworks|qnx|junos|ios|nx-os|
    eos|arubaos|comware|vyos|routeros|openwrt|cumulus|sonic|sonicos|fortios|pan-os|gaia|pfsense|opnsense|ipfire|fireware|netscaler|
    big-ip|ontap|onefs|purity|truenas|freenas|unraid|openmediavault|dsm|qts|cisco|juniper|arista|aruba|brocade|mikrotik|ubiquiti|
    fortinet|fortigate|sophos|watchguard|barracuda|infoblox|netapp|synology|qnap|nutanix
  # Programs whose names have a word for a secret, or end in a number.
  programs: >-
    keepass(xc)?|lastpass|1password|enpass|nordpass|passbolt|passwordstate|teampass|passenger|password\s(manager|safe|depot)|
    secret\sserver|secrets\smanager|key\svault|icinga2|samba4|apache2|postfix3|syslog-ng3|(dynamics|office|microsoft|business)365
  # Parts of the names of clusters and teams.
  groups: clus|stack|pair|group|pool|farm|team|prod|node|switch|platform|service|operations|support

# Under these headers, `Node 4` is a machine, even if other cells name applications.
role_headers: '(?i)r[oô]ll?e|fun[ck]tion|fonction|position'

# The instance that is addressed by the name of its machine alone.
default_instances: [MSSQLSERVER, default]

# Keys under which web services return their rows.
json_rows: [records, result, results, value, data, items, rows, entities, affected_items]

# Keys beside the rows of one page, in lower case and without punctuation: the number of rows on all pages, and what leads to the next.
json_totals: [count, total, totalcount, totalrecords, odatacount, totalmatches, totalentities, totalaffecteditems]
json_next: [next, nextlink, odatanextlink, nexttoken, skiptoken, nextpagetoken, continue, marker]

# Foreman's `total` ignores the search. Its `subtotal` counts the matches, and so replaces the total.
json_matches: [subtotal]

# Kubernetes counts the rows of the later pages, unless the request had a selector.
json_remaining: [remainingitemcount]

# Keys with one value on all pages of an export, by which two exports in a folder are told apart.
json_same_on_all_pages: [kind, resourceversion, search]
