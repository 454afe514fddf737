"""Samples of each supported format: file names and bytes, by reader module.

They are small and synthetic, with every kind of line that the reader uses. Real evidence is stored outside the repository.
"""

from windows_samples import BLITZ, DRIVERS, DRIVERS_CSV, LOADED_MODULES, MULTIPATH, SETUP_SUMMARY, SYSTEM_DRIVERS, VALIDATION_RESULT

Sample = tuple[str, bytes]

CIB = b"""<?xml version="1.0"?>
<cib have-quorum="1"><configuration><crm_config>
<cluster_property_set id="a" score="5"><rule id="r"/><nvpair id="p" name="maintenance-mode" value="true"/></cluster_property_set>
<cluster_property_set id="cib-bootstrap-options"><nvpair id="q" name="stonith-enabled" value="true"/>
<nvpair id="v" name="dc-version" value="1.1.16-12.el7_4.2-94ff4df"/><nvpair id-ref="q"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1" type="member"/></nodes>
<resources><primitive id="f" class="stonith" template="t"/></resources></configuration></cib>"""
MONITOR = b"""<pacemaker-result request="crm_mon --output-as=xml"><summary><stack type="corosync"/>
<current_dc present="true" version="2.1.5-9.el9-a3f44794f94" with_quorum="true"/><nodes_configured number="1"/>
<cluster_options stonith-enabled="true"/></summary><nodes><node name="n1" type="member"/></nodes></pacemaker-result>"""
COROSYNC = b"totem {\n cluster_name: c\n token: 5000\n}\nnodelist {\n node {\n  name: n1\n }\n}\nquorum {\n two_node: 1\n}\n"
REPORT = b"#####Cluster info:\n#####Cluster related packages:\npacemaker 2.0.1-1 - SUSE Linux Enterprise 15 x86_64\nDistribution: None\n"
STATUS = b"Stack: corosync\nCurrent DC: n1 (version 2.0.1-1.4-2.0.1) - partition with quorum\n1 node configured\nOnline: [ n1 (1) ]\n"
MAIN = b'include "types.cf"\ncluster c (\n UserNames = { a = "b" }\n)\nsystem n1 (\n)\ngroup g (\n)\n'
CLP = (
    '<?xml version="1.0" encoding="SJIS"?><root><all><charset>SJIS</charset></all>'
    '<cluster><name>東京</name></cluster><server name="n1"/></root>'
).encode("cp932")
CLIXML = b"""<Objs Version="1.1.0.1" xmlns="http://schemas.microsoft.com/powershell/2004/04"><Obj RefId="0"><TN RefId="0">
<T>Microsoft.FailoverClusters.PowerShell.ClusterQuorumSettings</T><T>System.Object</T></TN><ToString>q</ToString><Props>
<Obj N="QuorumResource" RefId="1"><ToString>File Share Witness</ToString><Props><S N="Name">File Share Witness</S>
<S N="ResourceType">File Share Witness</S></Props></Obj>
<Obj N="QuorumType" RefId="2"><ToString>Majority</ToString><I32>1</I32></Obj></Props></Obj></Objs>"""
SETUP = b"""[12/21/2020 13:39:58.0909] [0] Starting Microsoft Exchange Server 2016 Setup
[12/21/2020 13:39:58.0909] [0] Setup version: 15.1.2106.2.
[12/21/2020 13:40:58.0909] [1] Evaluated [Setting:DomainRole] [HasException:False] [Value:"3"] [ParentValue:""]
"""
PCS_STATUS = b"""Cluster name: c1

WARNINGS:
No stonith devices and stonith-enabled is not false

Cluster Summary:
  * Stack: corosync (Pacemaker is running)
  * Current DC: n1 (version 2.1.5-9.el9-a3f44794f94) - partition with quorum
  * 2 nodes configured

Node List:
  * Node n2: standby
  * Online: [ n1 ]

Full List of Resources:
  * Clone Set: dlm-clone [dlm]:
    * Started: [ n1 ]

PCSD Status:
  n1: Online
  n2: Offline

Daemon Status:
  corosync: active/enabled
  sbd: active/enabled
"""
PCS_CONFIG = b"""Cluster Name: c1
Corosync Nodes:
 n1 n2
Pacemaker Nodes:
 n1 n2

Resources:
  Resource: dlm (class=ocf provider=pacemaker type=controld)

Stonith Devices:
  Resource: f1 (class=stonith type=fence_xvm)
    Attributes: f1-instance_attributes
      password=secret
Fencing Levels:

Cluster Properties: cib-bootstrap-options
  have-watchdog=true
  no-quorum-policy=freeze
  stonith-watchdog-timeout=10
Quorum:
  Options:
"""
CRM_CONFIGURE = b"""node 1: n1 \\
\tattributes standby=off
node 2: n2
node r1:remote
primitive f1 stonith:external/sbd \\
\tparams pcmk_delay_max=30s password=secret
primitive dlm ocf:pacemaker:controld \\
\top monitor interval=60
clone c-dlm dlm
property cib-bootstrap-options: \\
\thave-watchdog=true \\
\tdc-version="2.1.5-9.el9-a3f44794f94" \\
\tcluster-name=c1 \\
\tstonith-enabled=true
rsc_defaults rsc-options: \\
\tresource-stickiness=1
"""
PCS_QUORUM_CONFIG = b"""Options:
  wait_for_all: 1
Device:
  votes: 1
  Model: net
    algorithm: ffsplit
    host: qnetd.example
  Heuristics:
    exec_ping: /bin/true
    mode: on
"""
QUORUM = b"""Quorum information
------------------
Quorum provider:  corosync_votequorum
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   2
Flags:            2Node Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW n1 (local)
"""
QDEVICE = b"""Qdevice information
-------------------
Model:\t\t\tNet
Node ID:\t\t1
Configured node list:
    0\tNode ID = 1
Heuristics:\t\tEnabled only on sync

Qdevice-net information
----------------------
Cluster name:\t\tc1
QNetd host:\t\tq1:5403
State:\t\t\tConnected
"""
DRBD_STATUS = b"r0 role:Primary\n  volume:0 disk:UpToDate\n  n2 role:Secondary\n    volume:0 peer-disk:UpToDate\n"
PROC_DRBD = b"""version: 8.4.11 (api:1/proto:86-101)
 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
"""
CRSCTL = b"""Name           Target  State        Server                   State details
------------------------------------------------------------------------
ora.net1.network
               ONLINE  ONLINE       n1                       STABLE
               ONLINE  ONLINE       n2                       STABLE
ora.sales.db
      1        ONLINE  ONLINE       n1                       Open,HOME=/u01/app/o
                                                             racle,STABLE
      2        ONLINE  OFFLINE                               STABLE
------------------------------------------------------------------------
"""
CFGTOOL = b"""Local node ID 2, transport knet
LINK ID 0 udp
\taddr\t= 10.77.0.2
\tstatus:
\t\tnodeid: 1:\tconnected
LINK ID 1 udp
\taddr\t= 10.78.0.2
\tstatus:
\t\tnodeid: 1:\tconnected
"""
CMAP = b"""nodelist.local_node_pos (u32) = 1
nodelist.node.0.name (str) = n1
nodelist.node.0.ring0_addr (str) = 10.0.0.1
nodelist.node.1.name (str) = n2
nodelist.node.1.ring0_addr (str) = 10.0.0.2
quorum.expected_votes (u32) = 2
quorum.provider (str) = corosync_votequorum
quorum.two_node (u8) = 1
runtime.config.totem.token (u32) = 3000
totem.cluster_name (str) = c1
totem.transport (str) = knet
"""
HASTATUS = b"""
-- SYSTEM STATE
-- System               State                Frozen

A  n1                   RUNNING              0
A  n2                   FAULTED              0

-- GROUP STATE
-- Group           System               Probed     AutoDisabled    State

B  SG1             n1                   Y          N               ONLINE
"""
LCDSTATUS = b"""Resource Hierarchy Information

LOCAL    TAG                ID          STATE     PRIO  PRIMARY
n1       app1-on-n1         app1        ISP          1  n1

Communication Status Information
The following LifeKeeper machines are known:
machine=n1 state=ALIVE
machine=n2 state=ALIVE
The following LifeKeeper network connections exist:
"""
CMVIEWCL = b"""name=c1
id=1
status=up
state=up
node:n1|name=n1
node:n1|status=up
node:n1|interface:lan0|name=lan0
node:n2|name=n2
node:n2|status=down
package:p1|node:n1|name=n1
"""
CMVIEWCL_TABLE = b"""
CLUSTER        STATUS
c1             up

  NODE           STATUS       STATE
  n1             up           running

    PACKAGE        STATUS           STATE            AUTO_RUN    NODE
    p1             up               running          enabled     n1

  NODE           STATUS       STATE
  n2             down         halted
"""
OS_RELEASE = b'NAME="SLES"\nVERSION="15-SP5"\nVERSION_ID="15.5"\nPRETTY_NAME="SUSE Linux Enterprise Server 15 SP5"\nID="sles"\n'
HOSTNAMECTL = b""" Static hostname: n1
       Icon name: computer-vm
  Virtualization: kvm
Operating System: Red Hat Enterprise Linux 8.6 (Ootpa)
          Kernel: Linux 4.18.0-372.9.1.el8.x86_64
    Architecture: x86-64
 Hardware Vendor: Red Hat
  Hardware Model: KVM
"""
DMIDECODE = b"""# dmidecode 3.3
Handle 0x0100, DMI type 1, 27 bytes
System Information
\tManufacturer: Dell Inc.
\tProduct Name: PowerEdge R640
\tVersion: Not Specified

Handle 0x0300, DMI type 3, 21 bytes
Chassis Information
\tAsset Tag: 7783-7084-3265-9085-8269-3286-77
"""
SYSTEMINFO = b"""\r
Host Name:                 N1\r
OS Name:                   Microsoft Windows Server 2019 Standard\r
OS Version:                10.0.17763 N/A Build 17763\r
OS Configuration:          Member Server\r
System Manufacturer:       VMware, Inc.\r
System Model:              VMware7,1\r
System Type:               x64-based PC\r
Domain:                    contoso.example\r
"""
RPM = b"bash-4.4.20-4.el8_6.x86_64\npacemaker-2.1.2-4.el8_6.2.x86_64\ncorosync-3.1.5-2.el8.x86_64\ntzdata-2022a-1.el8.noarch\n"
DPKG = b"""Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version                 Architecture Description
+++-==============-=======================-============-=================================
ii  adduser        3.118ubuntu5            all          add and remove users and groups
ii  corosync       3.1.6-1ubuntu1          amd64        cluster engine daemon and utilities
ii  pacemaker      2.1.2-1ubuntu3          amd64        cluster resource manager
"""
ANSIBLE = b"""n1 | SUCCESS => {
    "ansible_facts": {"ansible_hostname": "n1", "ansible_distribution": "RedHat", "ansible_distribution_version": "8.6",
        "ansible_architecture": "x86_64", "ansible_os_family": "RedHat", "ansible_virtualization_role": "guest",
        "ansible_virtualization_type": "kvm", "ansible_system_vendor": "QEMU", "ansible_product_name": "KVM"},
    "changed": false
}
"""
PUPPET = b"""{"facterversion": "4.4.0", "is_virtual": false, "virtual": "physical",
 "dmi": {"manufacturer": "HP", "product": {"name": "DL380"}},
 "kernelversion": "10.0.17763", "networking": {"hostname": "n1", "domain": "example.com"},
 "os": {"name": "windows", "hardware": "x86_64", "windows": {"product_name": "Windows Server 2019 Standard",
 "edition_id": "ServerStandard", "installation_type": "Server Core"}}}
"""
TRENTO = b"""{"discovery_type": "ha_cluster_discovery", "payload": {"Cib": {"Configuration": {"CrmConfig": {"ClusterProperties": [
 {"Id": "a", "Name": "stonith-enabled", "Value": "true"}, {"Id": "b", "Name": "cluster-name", "Value": "c1"}]},
 "Nodes": [{"Id": "1", "Uname": "n1"}], "Resources": {"Primitives": [{"Id": "f", "Class": "stonith"}]}}}}}
"""
SUSE_STATUS = b"""[{"identifier": "SLES", "version": "15.5", "arch": "x86_64", "status": "Registered"},
 {"identifier": "SLES-LTSS", "version": "15.5", "arch": "x86_64", "status": "Registered", "subscription_status": "ACTIVE"}]
"""
SUSE_PRODUCT = b'<product schemeversion="0">\n  <name>SLES_SAP</name>\n  <version>15.5</version>\n</product>\n'
SAPTUNE = b'{"$schema":"file:///usr/share/saptune/schemas/1.0/saptune_status.schema.json","result":{"virtualization":"vmware"}}\n'
FAILOVER = b"""[{"Name": "N1", "NodeWeight": 1, "State": 0, "Cluster": {"Name": "c1"}},
 {"Name": "N2", "NodeWeight": 1, "State": 1, "Cluster": {"Name": "c1"}}]
"""
IN_UTF_16 = "\ufeff".encode("utf-16-le") + SYSTEMINFO.decode().encode("utf-16-le")
UNAME = b"Linux n1 5.14.0-70.el9.x86_64 #1 SMP PREEMPT Thu Feb 24 19:11:22 EST 2022 x86_64 x86_64 x86_64 GNU/Linux\n"
DEPLOYMENT = b"deployment: d\ncluster: {service: pacemaker}\nnodes:\n  - {name: n1, os: {release: rhel-9}}\n"
WAIVERS = b"""waivers:
  - {clause: kb810986.own-cluster-service, issuer: microsoft, reference: "1", approver: a, reason: b, granted: 2009-02-01,
     until: 2009-12-31Z, clause_digest: 8ce99938ceb3}
"""

PRINTED = b"""
Name                : MBX01
Edition             : Enterprise
AdminDisplayVersion : Version 15.1 (Build 2507.6)

Name                : MBX02
Edition             : Enterprise
AdminDisplayVersion : Version 15.1 (Build 2507.6)

"""
PRINTED_TABLE = b"""
Name  State  Type
----  -----  ----
hv01  Up     Node
hv02  Paused Node

"""
HEALTH_CHECKER = b"""Exchange Health Checker version 25.03.14.1101

Exchange Information
--------------------
\tName: MBX01
\tVersion: Exchange 2019 CU10
\tBuild Number: 15.02.0922.020
\tServer Role: Mailbox
\tDAG Name: DAG1

Operating System Information
----------------------------
\tProduct Name: Windows Server 2019 Standard
\tVersion: 1809 (OS Build: 17763.4499)
\t.NET Framework: 4.8

Processor/Hardware Information
------------------------------
\tType: VMware
\tProcessor: Intel
"""
SQL_SERVER = b"""Microsoft SQL Server 2016 (SP2-CU15-GDR) (KB4583461) - 13.0.5865.1 (X64)
\tOct 31 2020 02:43:57
\tCopyright (c) Microsoft Corporation
\tStandard Edition (64-bit) on Windows Server 2016 Datacenter 10.0 <X64> (Build 14393: ) (Hypervisor)
"""
REPLICAS = b"""name replica_server_name availability_mode_desc
---- ------------------- ----------------------
g1   N1                  SYNCHRONOUS_COMMIT
g1   N2                  ASYNCHRONOUS_COMMIT

(2 rows affected)
"""
WSREP = b"""+--------------------------+-----------------+
| Variable_name            | Value           |
+--------------------------+-----------------+
| wsrep_incoming_addresses | n1:3306,n2:3306 |
| wsrep_cluster_size       | 2               |
+--------------------------+-----------------+
"""
ORACLE = b"Oracle Database 19c Standard Edition 2 Release 19.0.0.0.0 - Production\nVersion 19.21.0.0.0\n"
HANA_ATTRIBUTES = b"""Hosts clone_state node_state site version
--------------------------------------------------------
n1    PROMOTED    online     A    2.00.070.00.1679989823
n2    DEMOTED     online     B    2.00.070.00.1679989823
"""
CLUSTAT = b"""Cluster Status for c1 @ Thu Jun 14 16:05:52 2018
Member Status: Quorate

 Member Name                    ID   Status
 ------ ----                    ---- ------
 n1                                 1 Online, Local, rgmanager
 n2                                 2 Offline
 /dev/block/8:33                    0 Online, Quorum Disk

 Service Name                   Owner (Last)                   State
 ------- ----                   ----- ------                   -----
 service:web                    n1                             started
"""
CLUSTER_NODE = b"""Listing status for all available nodes:

Node           Node ID Status
-------------- ------- ---------------------
N1                   1 Up
N2                   2 Down
"""
SYSTEMINFO_DE = """
Hostname:                                      MBX01
Betriebssystemname:                            Microsoft Windows Server 2019 Standard
Betriebssystemversion:                         10.0.17763 Nicht zutreffend Build 17763
Betriebssystemhersteller:                      Microsoft Corporation
Betriebssystemkonfiguration:                   Mitgliedsserver
Systemhersteller:                              VMware, Inc.
Systemmodell:                                  VMware Virtual Platform
Systemtyp:                                     x64-based PC
Dom\xe4ne:                                        example.org
""".encode("cp850")
# Without items: files that are not beside it would be listed too; `tests/evidence/collectors/test_collect.py` damages whole ones.
MANIFEST = b"""{
 "schema": "supportable/collected/1",
 "tool": "supportable 0.1.0",
 "system": "linux",
 "host": "n1.example",
 "node": "n1",
 "when": "2026-11-25T23:40:00Z",
 "items": []
}
"""
PATRONI_LIST = b"""+ Cluster: c1 (7000000000000000001) -----+-----------+----+
| Member | Host     | Role               | State     | TL |
+--------+----------+--------------------+-----------+----+
| n1     | 10.0.0.1 | Leader             | running   |  2 |
| n2     | 10.0.0.2 | Replica            | streaming |  2 |
+--------+----------+--------------------+-----------+----+
"""
PATRONI_YML = b"""scope: "c1"
name: n1
restapi:
  listen: 10.0.0.1:8008
bootstrap:
  dcs:
postgresql:
  bin_dir: /usr/pgsql-16/bin
"""
PVEVERSION = b"proxmox-ve: 7.4-1 (running kernel: 5.15.102-1-pve)\npve-manager: 7.4-3 (running version: 7.4-3/9002ab8a)\n"
CLPSTAT = b""" ========================  CLUSTER STATUS  ===========================
  Cluster : c1
  <server>
   *n1 ..............: Online
      lanhb1         : Normal           LAN Heartbeat
    n2 ..............: Offline
      pingnp1        : Unknown          ping resolution
  <group>
    g1 ..............: Online
 =====================================================================
"""
CLUSTER_CONF = b"""<?xml version="1.0"?>
<cluster config_version="3" name="c1"><cman two_node="1" expected_votes="1"/>
<clusternodes><clusternode name="n1" nodeid="1"/>
<clusternode name="n2" nodeid="2"/></clusternodes>
<fencedevices><fencedevice name="f" agent="fence_apc" passwd="secret"/></fencedevices>
<rm><service name="s"/></rm>
</cluster>"""
STONITH = b" Resource: f1 (class=stonith type=fence_xvm)\n  Attributes: port=n1\n  Operations: monitor interval=60s\n"
VIRTUALIZATION = b"""Manufacturer:  QEMU
Hardware:      Standard PC (Q35 + ICH9, 2009)
Hypervisor:    KVM
Identity:      Virtual Machine (QEMU Virtual CPU)
"""
RESOURCES = b"""
Name          State  OwnerGroup    ResourceType
----          -----  ----------    ------------
Cloud Witness Online Cluster Group Cloud Witness
Orders        Online Orders        SQL Server Availability Group
Orders_IP     Online Orders        IP Address
"""
POWERSHELL_CSV = b"""#TYPE Selected.Microsoft.FailoverClusters.PowerShell.Cluster
"Name","ClusterFunctionalLevel","S2DEnabled"
"HV1","11","1"
"""
VMX = b"""config.version = "8"
virtualHW.version = "20"
scsi2.virtualDev = "pvscsi"
scsi2.sharedBus = "physical"
scsi2:0.fileName = "data.vmdk"
scsi2:0.present = "TRUE"
"""
VMWARE_TOOLS = b"""session = 1234567890
uptime = 99000000
version = VMware ESXi 7.0.3 build-21930508
provider =
"""
CIB_CONSTRAINTS = b"""<cib><configuration><resources><master id="m"><primitive id="h" class="ocf" provider="suse" type="SAPHana">
<operations><op name="monitor" enabled="false"/></operations></primitive></master></resources><constraints>
<rsc_colocation score="1" rsc="m" rsc-role="Master" with-rsc="i"/><rsc_location><rule/><rule/></rsc_location>
</constraints></configuration></cib>"""
CRM_CONSTRAINTS = b"""node 1: n1 attributes hana_a01_op_mode=logreplay_readaccess
primitive h ocf:suse:SAPHana params SID=A01 op monitor enabled=false
ms m h
colocation c inf: m:Master i
location l m rule 1: defined a rule 2: defined b
"""
PCS_CONSTRAINTS = b"""Pacemaker Nodes:
Resources:
 Clone: m
  Resource: h (class=ocf provider=suse type=SAPHana)
   Operations: monitor enabled=false (h-monitor)
Location Constraints:
  Rule: score=1
  Rule: score=2
Colocation Constraints:
  m with i (score:INFINITY) (rsc-role:Master) (id:c)
  Promoted resource 'm' with resource 'i'
    score=10
"""
LSMOD = b"Module                  Size  Used by\nfalcon_kal             81920  1 falcon_lsm_serviceable\nxfs                  2510848  3\n"
MODULES = b"xfs 2510848 3 - Live 0xffffffffc0a03000\nacme_watch 16384 1 acme_net, Live 0xffffffffc0a14000 (POEN)\n"
FILTERS = b"""Filter Name                     Num Instances    Altitude    Frame
------------------------------  -------------  ------------  -----
AcmeOld                                         389998.99   <Legacy>
CSAgent                                 9       321410         0
WdFilter                                4       328010         0
"""

SAMPLES: dict[str, tuple[Sample, ...]] = {
    "service_rows": [("services.txt", b"Running  CSFalconService    CrowdStrike Falcon Sensor Service\n")],
    "fltmc": [("fltmc.txt", FILTERS)],
    "driverquery": [("drivers.txt", DRIVERS), ("drivers.csv", DRIVERS_CSV)],
    "mpclaim": [("mpclaim.txt", MULTIPATH)],
    "validation_result": [("Test-Cluster.txt", VALIDATION_RESULT)],
    "sp_blitz": [("blitz.md", BLITZ)],
    "sql_server_setup": [("Summary.txt", SETUP_SUMMARY)],
    "kernel_modules": [("lsmod", LSMOD), ("proc/modules", MODULES)],
    "deployment_file": (("deployment.yaml", DEPLOYMENT),),
    "waiver_file": (("waivers.yaml", WAIVERS),),
    "collected_manifest": (("MANIFEST.json", MANIFEST),),
    "clixml": (("quorum.xml", CLIXML),),
    "exchange_setup_log": (("ExchangeSetup.log", SETUP),),
    "pacemaker_cib": (("cib.xml", CIB), ("constraints.xml", CIB_CONSTRAINTS)),
    "crm_mon": (("crm_mon.xml", MONITOR),),
    "corosync_conf": (("corosync.conf", COROSYNC),),
    "pcs_status": (("pcs-status.txt", PCS_STATUS),),
    "pcs_config": (("pcs-config.txt", PCS_CONFIG), ("constraints.txt", PCS_CONSTRAINTS)),
    "crm_configure": (("cib.txt", CRM_CONFIGURE), ("constraints.txt", CRM_CONSTRAINTS)),
    "crm_report": (("sysinfo.txt", REPORT), ("crm_mon.txt", STATUS)),
    "corosync_quorumtool": (("corosync-quorumtool.txt", QUORUM),),
    "pacemaker_option_lines": (("options.txt", b"  stonith-enabled=false\n  stonith-watchdog-timeout=10\n"),),
    "pcs_quorum_config": (("quorum.txt", PCS_QUORUM_CONFIG),),
    "corosync_cfgtool": (("corosync-cfgtool.txt", CFGTOOL),),
    "corosync_cmapctl": (("corosync-cmapctl.txt", CMAP),),
    "veritas_main_cf": (("main.cf", MAIN),),
    "veritas_hastatus": (("hastatus.txt", HASTATUS),),
    "lifekeeper_lcdstatus": (("lcdstatus.txt", LCDSTATUS),),
    "serviceguard_cmviewcl": (("cmviewcl.txt", CMVIEWCL), ("cmviewcl.txt", CMVIEWCL_TABLE)),
    "expresscluster_clp_conf": (("clp.conf", CLP),),
    "clpstat": (("clpstat.txt", CLPSTAT),),
    "cman_cluster_conf": (("cluster.conf", CLUSTER_CONF),),
    "sysconfig_sbd": (("sbd.txt", b'SBD_PACEMAKER=yes\nSBD_DEVICE="/dev/sdb;/dev/sdc"\nSBD_STARTMODE=always\n'),),
    "pcs_stonith": (("devices.txt", STONITH),),
    "stonith_admin": (("stonith_admin_--list_n2", b"f2\n1 fence device found\n"),),
    "patronictl": (("list.txt", PATRONI_LIST), ("version.txt", b"patronictl version 4.0.4\n\nn1: Patroni 4.0.4 PostgreSQL 16.8\n")),
    "patroni_yml": (("patroni.yml", PATRONI_YML),),
    "pveversion": (("pveversion.txt", PVEVERSION), ("short.txt", b"pve-manager/8.2.4/faa83925c9641325 (running kernel: 6.8.8-2-pve)\n")),
    "supportconfig_virtualization": (("virtualization.txt", VIRTUALIZATION),),
    "os_release": (("files/etc/os-release", OS_RELEASE),),
    "lsb_release": (("lsb.txt", b"Distributor ID:\tUbuntu\nDescription:\tUbuntu 24.04.1 LTS\nRelease:\t24.04\nCodename:\tnoble\n"),),
    "hostnamectl": (("hostnamectl.txt", HOSTNAMECTL),),
    "dmidecode": (("dmidecode.txt", DMIDECODE),),
    "systeminfo": (("systeminfo.txt", SYSTEMINFO), ("systeminfo.txt", IN_UTF_16), ("systeminfo-de.txt", SYSTEMINFO_DE)),
    "health_checker_text": (("HealthChecker-MBX01.txt", HEALTH_CHECKER),),
    "sql_server_version": (("version.txt", SQL_SERVER),),
    "query_results": (("modules.txt", LOADED_MODULES), ("replicas.txt", REPLICAS), ("wsrep.txt", WSREP)),
    "database_versions": (("version.txt", b"postgres (PostgreSQL) 15.4\n"), ("version.txt", ORACLE)),
    "galera": (("galera.cnf", b"[galera]\nwsrep_on=ON\nwsrep_cluster_name=c1\nwsrep_cluster_address=gcomm://n1,n2,n3\n"),),
    "oracle_clusterware": (("nodes.txt", b"n1\tActive\tUnpinned\nn2\tInactive\tUnpinned\n"),),
    "crsctl_resources": (("resources.txt", CRSCTL),),
    "drbd_status": (("status.txt", DRBD_STATUS), ("drbd.txt", PROC_DRBD)),
    "corosync_qdevice": (("device.txt", QDEVICE),),
    "hana_attributes": (("attributes.txt", HANA_ATTRIBUTES),),
    "clustat": (("clustat.txt", CLUSTAT),),
    "cluster_exe": (("nodes.txt", CLUSTER_NODE),),
    "package_list": (("rpm.txt", RPM), ("dpkg.txt", DPKG), ("rpm_-q_corosync-qdevice.txt", b"package corosync-qdevice is not installed\n")),
    "suse_products": (("status.json", SUSE_STATUS), ("baseproduct", SUSE_PRODUCT)),
    "sbom": (("bom.json", b'{"bomFormat": "CycloneDX",\n"components": [\n{"purl": "pkg:rpm/redhat/pacemaker@2.1.7-5.el9"}\n]}\n'),),
    "ansible_facts": (("facts.json", ANSIBLE),),
    "puppet_facts": (("facts.json", PUPPET),),
    "trento_discovery": (("discovery.json", TRENTO),),
    "saptune_status": (("saptune.json", SAPTUNE),),
    "failover_cluster_json": (
        ("drivers.json", SYSTEM_DRIVERS),
        ("nodes.json", FAILOVER),
    ),
    "powershell_printed": (("servers.txt", PRINTED), ("nodes.txt", PRINTED_TABLE), ("resources.txt", RESOURCES)),
    "program_tables": (("wmic.txt", b"Name     Version\nNode.js  16.20.2\n"),),
    "powershell_csv": (("cluster.csv", POWERSHELL_CSV),),
    "vmx": (("node.vmx", VMX),),
    "vmware_tools": (("session.txt", VMWARE_TOOLS),),
    "validation_report": (("report.htm", b"<html>\n<title>Failover Cluster Validation Report</title>\n</html>\n"),),
    "dlm_lockspaces": (("dlm_tool_ls.txt", b"dlm lockspaces\nname          data\nid            0x1a2b3c4d\nmembers       1 2\n"),),
    "ip_address": (
        (
            "ip_address.txt",
            b"2: eno1: <BROADCAST,SLAVE,UP> mtu 1500 qdisc mq master bond0 state UP\n"
            b"3: bond0: <BROADCAST,MASTER,UP> mtu 1500 qdisc noqueue state UP\n    bond mode active-backup\n"
            b"    inet 192.0.2.1/24 brd 192.0.2.255 scope global dynamic bond0\n    inet6 2001:db8::1/64 scope global\n",
        ),
    ),
    "repositories": (
        ("redhat.repo", b"[rhel-9-for-x86_64-baseos-eus-rpms]\nenabled = 1\n\n[rhel-9-for-x86_64-baseos-e4s-rpms]\nenabled = 0\n"),
    ),
    "command_value": (
        ("tainted", b"2147487744\n"),
        ("systemctl_is-enabled_sbd", b"enabled\n"),
        ("dpkg_-s_corosync-qdevice.txt", b"dpkg-query: package 'corosync-qdevice' is not installed\n"),
        ("uname_-m", b"x86_64\n"),
        ("lsblk_sbd.txt", b'KNAME="dm-2" TYPE="lvm" FSTYPE=""\nKNAME="sdb" TYPE="disk" FSTYPE="LVM2_member"\n'),
        ("database_file_systems.txt", b"xfs\nbtrfs\n"),
        ("dmidecode_-s_system-manufacturer", b"Amazon EC2\n"),
        ("(Get-Cluster).ClusterFunctionalLevel", b"10\n"),
    ),
    "machine_value": (
        ("files/sys/class/dmi/id/sys_vendor", b"VMware, Inc.\n"),
        ("commands/systemd-detect-virt.txt", b"kvm\n"),
        ("commands/virt-what.txt", b"xen\nxen-hvm\naws\n"),
        (
            "commands/uname.txt",
            b"Linux n1 5.14.0-70.el9.x86_64 #1 SMP PREEMPT Thu Feb 24 19:11:22 EST 2022 x86_64 x86_64 x86_64 GNU/Linux\n",
        ),
        ("files/etc/redhat-release", b"Red Hat Enterprise Linux release 8.6 (Ootpa)\n"),
        ("commands/hostname.txt", b"n1\n"),
    ),
}
"""Every module of `READERS` has a sample here, or the generic tests of readers fail."""
