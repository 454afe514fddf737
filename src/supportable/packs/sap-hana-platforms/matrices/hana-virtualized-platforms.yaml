matrix: hana-virtualized.platforms
document: hana-virtualized
section: Overview
words: support of Hypervisors is specific for Hypervisor releases and CPU generations
unlisted: unknown
unlisted_why: SAP's own list was not read; look up the platform in SAP Note 1788665, or in the SAP HANA Hardware Directory.
columns: [nodes.cloud, nodes.hypervisor, nodes.hypervisor_version, nodes.virtualisation_certified]
rows:
  # The page names VMware; "SAP HANA on VMware vSphere Best Practices and Reference Architecture Guide" (2024) goes up to vSphere 8.0.
  - {id: vsphere, nodes.cloud: none, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "9"}}
  # Certified hardware only: SUSE/suse-best-practices, SLES4SAP-HANAonKVM-15SP7.adoc, and next.nutanix.com, "SAP HANA on Nutanix" (2020).
  - {id: certified-hosts, nodes.cloud: none, nodes.hypervisor: [kvm, nutanix-ahv], nodes.virtualisation_certified: true}
  # blogs.sap.com, "Migrating SAP HANA to the Cloud: AWS, Azure, and GCP" (2020), and ibm-cloud-docs/sap, help/sap-faq.md.
  - {id: clouds, nodes.cloud: [aws, azure, google-cloud, ibm-cloud, ibm-power-virtual-server]}
  # SUSE/suse-best-practices, SLES4SAP-hana-sr-guide-PerfOpt-12-Alicloud.adoc.
  - {id: alibaba-cloud, nodes.cloud: alibaba-cloud}
  # It runs on IBM Z alone (hana-repositories).
  - {id: z-vm, nodes.hypervisor: z-vm, listed: false}
