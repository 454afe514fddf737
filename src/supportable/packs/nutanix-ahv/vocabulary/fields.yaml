fields:
  nodes.nutanix_aos_version:
    kind: version
    meaning: the Nutanix AOS version that runs an AHV virtual machine
    collect: "`ncli cluster version`"
