# The vSphere releases that have a guide for clusters with shared disks: KB 2147661, 313230, 313472 (Windows Server) and 326919 (RHEL).
matrix: kb313472.releases
document: KB313472
section: title
words: on VMware vSphere 8.x
unlisted: unknown
unlisted_why: No guide for vSphere 9 was found; look for a newer article.
columns: [nodes.hypervisor, nodes.hypervisor_version]
rows:
  - {id: up-to-8, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "9"}}
  - {id: physical, nodes.hypervisor: none}
