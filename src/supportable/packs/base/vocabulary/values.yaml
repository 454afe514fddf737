# The values that no vendor owns, or whose vendor has no pack.

values:
  workload.product:
    - {id: mysql, name: MySQL, aliases: [MySQL Server, MySQL Community Server, Oracle MySQL, MySQL Database, MySQL Enterprise]}
    - id: other
      name: another application
      aliases: [other, Custom application, Eigenentwicklung, In-house application, Eigene Anwendung, Andere, Sonstige, Sonstiges,
        Web Server, Webserver, Application Server, Anwendungsserver, Apache HTTP Server, Apache httpd, Apache web server, Apache Tomcat,
        Tomcat, nginx, IIS, Internet Information Services, Active Directory, Active Directory Domain Services, AD DS,
        DNS, DNS Server, WSUS, Remote Desktop Services, Terminal Server]
  workload.release:
    - family: mysql
      name: MySQL {release}
      version_field: workload.version
      releases: ["5.6", "5.7", "8.0", "8.4", "9.7"]
  workload.edition:
    - {id: standard, name: Standard, full_name: Standard Edition, aliases: [Std, Standard CAL, SE2, Standard Edition 2]}
    - id: enterprise
      name: Enterprise
      full_name: Enterprise Edition
      aliases: [Ent, EE, Entreprise, Enterprise CAL, Enterprise Core, Enterprise Edition Core-based Licensing]
  replication.mechanism:
    - {id: third-party, name: third-party replication, formerly: another maker's replication, aliases: [third party, storage replication]}
  cluster.service:
    - id: veritas-cluster-server
      name: Veritas Cluster Server
      aliases: [VCS, Veritas, Veritas Cluster, Veritas Cluster Service, Symantec Cluster Server, Symantec VCS, Veritas VCS, InfoScale,
        Veritas InfoScale, InfoScale Availability, Veritas InfoScale Availability, InfoScale Enterprise, Veritas High Availability Engine,
        Storage Foundation HA, Veritas Storage Foundation HA, SFHA, SFW HA, SFW-HA, Arctera InfoScale, VERITAS Cluster Server for Windows]
    - {id: autostart, name: EMC AutoStart, aliases: [AutoStart, Legato AutoStart, EMC Legato AutoStart, Legato AAM]}
    - {id: neverfail, name: Neverfail, aliases: [Neverfail Continuity Engine]}
    - {id: polyserve, name: HP PolyServe, aliases: [PolyServe, PolyServe Matrix Server, HP PolyServe Matrix Server]}
    - id: pacemaker
      name: Pacemaker
      aliases: [Pacemaker/Corosync, Corosync/Pacemaker, Corosync, Pacemaker and Corosync, Pacemaker Cluster, Linux Pacemaker, PCS,
        PCS Cluster, RHEL HA, RHEL High Availability, RHEL HA Add-On, RHEL High Availability Add-On, Red Hat High Availability,
        Red Hat High Availability Add-On, Red Hat HA, Red Hat HA Add-On, Red Hat HA Cluster, RHEL Cluster, RHEL Pacemaker,
        Red Hat Pacemaker, Red Hat Cluster, Red Hat Enterprise Linux High Availability, Red Hat Enterprise Linux High Availability Add-On,
        High Availability Add-On, HA Add-On, SUSE Linux Enterprise High Availability, SUSE Linux Enterprise High Availability Extension,
        SLE HA, SLEHA, SLE HAE, SLES HA, SLES HAE, SUSE HA, SUSE HAE, SUSE HA Extension, SUSE High Availability,
        SUSE High Availability Extension, High Availability Extension, SUSE Cluster, SLES Cluster, SLES HA Extension,
        SLES High Availability, SLES High Availability Extension, crmsh, Linux HA, Linux-HA Cluster, Linux Cluster]
    - {id: solaris-cluster, name: Oracle Solaris Cluster, aliases: [Solaris Cluster, Sun Cluster, SunCluster, Sun Cluster Server, OSC]}
    - id: powerha
      name: IBM PowerHA
      full_name: IBM PowerHA SystemMirror
      aliases: [PowerHA, PowerHA SystemMirror, HACMP, IBM HACMP, AIX HACMP, Power HA]
    - {id: dxenterprise, name: DH2i DxEnterprise, aliases: [DxEnterprise, DH2i, DXE]}
    - {id: other, name: another cluster service, aliases: [other, andere, Tru64 TruCluster, TruCluster, Keepalived]}
  cluster.shared_storage:
    - {id: in-guest-iscsi, name: iSCSI in the guest, aliases: [guest iSCSI, in-guest iSCSI, iSCSI initiator in the guest]}
    - {id: nfs, name: NFS}
    - smb-share
  nodes.os.edition:
    - id: for-sap
      name: for SAP
      full_name: for SAP Applications
      aliases: [for SAP Solutions, SAP Edition, SAP, 4SAP, SAP Applications, SAP Solutions]
  nodes.hypervisor:
    - id: kvm
      name: KVM
      full_name: Linux KVM
      aliases: [QEMU, QEMU/KVM, KVM/QEMU, QEMU KVM, libvirt, Kernel-based Virtual Machine]
      implies: {nodes.virtual: true}
    - {id: xen, name: Xen, aliases: [Xen Project, Xen HVM, XEN Hypervisor], implies: {nodes.virtual: true}}
    - {id: z-vm, name: z/VM, full_name: IBM z/VM, aliases: [zVM], implies: {nodes.virtual: true}}
    - id: xenserver
      name: XenServer
      full_name: Citrix XenServer
      aliases: [Citrix Hypervisor, Xen Server, Citrix Xen]
      implies: {nodes.virtual: true}
      built_on: xen
    - {id: other, name: another hypervisor, aliases: [other, andere, Parallels, bhyve], implies: {nodes.virtual: true}}
  nodes.cloud:
    - id: openstack
      name: OpenStack
      aliases: [Open Stack, Red Hat OpenStack, Red Hat OpenStack Platform, RHOSP]
      implies: {nodes.virtual: true}
    - {id: alibaba-cloud, name: Alibaba Cloud, aliases: [Alibaba, Aliyun, Alibaba Cloud ECS, Alibaba ECS], implies: {nodes.virtual: true}}
    - {id: ibm-cloud, name: IBM Cloud, aliases: [IBM Cloud VPC, SoftLayer, Bluemix], implies: {nodes.virtual: true}}
    - id: ibm-power-virtual-server
      name: IBM Power Virtual Server
      aliases: [PowerVS, Power Virtual Server, IBM PowerVS]
      implies: {nodes.virtual: true}
    - id: other
      name: another cloud
      aliases: [other, andere, T-Systems, Open Telekom Cloud, OTC, Hetzner, OVH, OVHcloud, IONOS, StackIT, DigitalOcean]
      implies: {nodes.virtual: true}

synonyms:
  quorum device: [QDevice, corosync-qdevice, q-device]
  QNetd: [corosync-qnetd, quorum server]
  fencing: [STONITH, stonth, stoneith]
  SBD: [STONITH block device, storage-based death]
  softdog: [software watchdog, software-emulated watchdog]
  Pacemaker: [pace maker, pacemkr, pcmk]
  corosync: [coro sync, corosynch, corrosync]
  knet: [kronosnet]
  DLM: [distributed lock manager]
  LVM: [logical volume manager, LVM2]
  Cluster LVM: [cLVM, clustered LVM]
  IBM Z: [s390x, zLinux, System z, mainframe]
  Kubernetes: [k8s]
  third party: [3rd party, thirdparty, non-Microsoft]
