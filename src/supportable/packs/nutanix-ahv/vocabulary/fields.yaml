fields:
  nodes.nutanix_aos_version:
    kind: version
    meaning: the version of Nutanix AOS under a virtual machine of AHV
    collect: "`ncli cluster version`"
