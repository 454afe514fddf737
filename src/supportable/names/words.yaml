# Keywords around product names: update types, qualifiers and filler words. Case, spaces and hyphens are ignored.

# Words that precede a number.
numbered:
  service_pack: SP; SPS; Service Pack; Servicepack; Service Packs; Service Pack Level
  cumulative_update: CU; Cumulative Update; kumulatives Update; kumulative Update; kumulatives Aktualisierungspaket
  update_rollup: RU; UR; Update Rollup; Rollup; Updaterollup; Rollup Update
  update: Update; U; Upd; SRU

truth:
  yes: yes; y; true; on; enabled; active; activated; ja; j; an; ein; aktiv; aktiviert; eingeschaltet; wahr; oui; vrai; activé; actif; sí; sim; 1; x
  no: no; n; false; off; disabled; inactive; deactivated; nein; aus; inaktiv; deaktiviert; ausgeschaltet; falsch; non; faux; désactivé; inactif; não; nee; 0; not enabled; not active; nicht aktiv

# Words for "absent". No service pack means service pack 0.
absent:
  none: none; keins; keines; keine; keiner; kein; no; nothing; ohne; without; nicht vorhanden; no update; kein Update
  rtm: RTM; RTW
  service_pack: no service pack; no service packs; no SP; without service pack; without service packs; without a service pack; without any service pack; without any service packs; without SP; without an SP; kein Service Pack; ohne Service Pack; ohne SP

# Qualifiers such as "or later", which leave the adjacent release undetermined.
open:
  after: or later; or newer; or higher; or above; or greater; or later version; or later versions; or newer version; or higher version; and later; and newer; and higher; and above; and later versions; and up; upwards; onwards; oder neuer; oder höher; oder später; oder aktueller; ou version ultérieure; und neuer; und höher; und später; or earlier; or older; or lower; and earlier; and older; oder älter; oder früher; und älter
  before: at least; minimum; min; mindestens; newer than; later than; older than; earlier than; before; up to; until; bis; vor; neuer als; älter als; not; no; without; nicht; kein; keine; ohne; except; außer

# Of the words after a release, those that mean the releases before it.
direction:
  earlier: earlier; older; lower; älter; früher

# Other products whose names contain a known name. They must not match it.
elsewhere:
  systems: Azure Stack HCI 20H2; Azure Stack HCI 21H2; Windows Storage Server; Windows Small Business Server; Small Business Server; Windows SBS; Windows Home Server; Windows Multipoint Server; Windows Embedded; Windows 10; Windows 11; Windows Phone; Windows CE; Red Hat Satellite; Red Hat Gluster Storage; SUSE Manager; SUSE Rancher; SUSE Linux Enterprise Desktop; SUSE Linux Enterprise Micro; SLED; openSUSE Tumbleweed; openSUSE Slowroll; openSUSE MicroOS; openSUSE Leap Micro; Ubuntu Core; Ubuntu Desktop
  products: Java SE; Exchange Online; Exchange Hybrid Agent; Azure SQL; Azure SQL Database; Azure SQL Managed Instance; SQL Server Reporting Services; SQL Server Analysis Services; SQL Server Integration Services; SQL Server Management Studio; SQL Server Native Client; SQL Server Compact; SQL Server Browser; SQL Developer; Oracle Client; Oracle Enterprise Manager; Oracle WebLogic; Oracle WebLogic Server; Oracle E-Business Suite; Oracle NoSQL; Oracle Java; MS Project Server; SharePoint Online; SharePoint Designer; SharePoint Foundation
  platforms: VMware Tools; VMware Horizon; VMware Workstation; VMware Fusion; VMware Player; VMware HA; vSphere HA; Azure AD; Azure Active Directory; Azure DevOps; Google Chrome; Google Workspace

# Products of which only the end dates are known, by how their identifiers begin. Beside another product, they are rather its client,
# guest or predecessor than the system that is meant.
secondary:
  desktops: windows-desktop
  others: sharepoint-server; opensuse; amazon-linux; oracle-solaris; ibm-aix

# After the name of such an application, these make it that of a part which runs on another system.
parts:
  of_application: connector; connectors; database; databases

# Remarks that change no date (`remarks.py`). Only case is ignored here, and the first wording that fits counts.
remarks:
  # The user's own software, which has no vendor: `Customer Portal (in-house)`, `In-house CRM`.
  in_house: in-house; in house; inhouse; developed in-house; built in-house; home-grown; homegrown; self-developed; self-written; internally developed; developed internally; own development; Eigenentwicklung; eigenentwickelt; selbst entwickelt; développement interne; développé en interne
  # They leave open whether a machine is virtual.
  kinds_of_machine: network appliance; storage appliance; security appliance; appliance; appliances

# The usual names of hosts, each with what else people write before its version. The packs' phrases have the sources.
host_names:
  Nutanix AOS: AOS
  vSphere: vSAN; VMware vSAN
  vSphere 6.0: vSAN 6.1; vSAN 6.2
  vSphere 6.5: vSAN 6.6; vSAN 6.6.1

# Filler words.
silent:
  words: Microsoft; MS; Corporation; Corp; Inc; Ltd; GmbH; Edition; Editions; Version; Versions; Ver; V; Release; Rel; Build; the; a; an; of; on; in; with; for; and; from; by; to; at; is; are; runs; running; installed; auf; mit; für; und; von; im; in; unter; läuft; laufen; der; die; das; ein; eine; server; servers; software; product; system; systems; operating system; OS; Betriebssystem; Linux; GNU; based; cluster; clustered; Cluster Edition; nodes; node; Knoten; database; Datenbank; LTS; GDR; Final; Maipo; Ootpa; Plow; Santiago; Tikanga; Coughlan; Xenial Xerus; Bionic Beaver; Focal Fossa; Jammy Jellyfish; Noble Numbat; Desktop Experience; Expérience de bureau; Expérience utilisateur; Full; Full Installation; Hypervisor; virtual machine; VM; guest; R; TM; C; N; 1607; 1809; 20H2; 21H2; 24H2; Copyright; Evaluation; Eval; Version d'évaluation; Evaluierung; Evaluierungsversion; Core-based Licensing; per core; Server CAL; multilanguage; English; German; Deutsch; Englisch

# Names that are recognised only as the value of their own field.
weak:
  words: Tomcat; nginx; IIS; Internet Information Services; Active Directory; Active Directory Domain Services; AD DS; DNS; DNS Server; WSUS; Remote Desktop Services; Terminal Server; not configured; manual; null; SAP; scale-up; scale-out; general use; disk; share; cloud; Dev; angi; Essential; DHCP; other; andere; andre; sonstige; sonstiges; member; Mitglied; Google; Amazon; DC; AG; Always On; standalone; workgroup; Arbeitsgruppe; active; Webserver; Web Server; Application Server; Local; SAN; support; CRS; OTC; AutoStart; no; kein; keiner; ohne; Hardware; Blech; guest; file share; disk only; MNS; active/standby; virtual; VM

# Words for the cluster software of the preceding Linux distribution.
linux:
  words: HA; High Availability; HA Add-On; HAE; HA Extension; HA Cluster; High Availability Cluster

# Words that must not be treated as typos of a name.
ordinary:
  words: fields; files; series; stands; takes; write
