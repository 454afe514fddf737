# Phrases for the maintenance of Nutanix AOS, which ends before its support does.

context: {nodes.nutanix_aos_version: {present: true}, nodes.os.release: none, workload.product: none}

topics:
  aos-maintenance:
    name: Nutanix AOS maintenance releases
    formerly: maintenance releases of Nutanix AOS
    phrases: [maintained!, "(in|under) maintenance {!(window|mode|contract)}", maintenance release]

implied:
  - {unless: ["(<vm>|<machine>|linux|fail-over|fence|quorum|witness|shared!|microsoft|red-hat|suse|canonical|broadcom)"], alone: [endoflife-nutanix-aos.within-life-cycle]}
