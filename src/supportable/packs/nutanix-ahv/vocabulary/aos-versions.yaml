# Phrases for the version of Nutanix AOS.

phrases:
  - say: ["[nutanix] aos [(version|release)] {version} [(lts|sts|ests)]"]
    unless: ["{nodes.hypervisor=vmware}"]
    sets: {nodes.hypervisor: nutanix-ahv, nodes.nutanix_aos_version: $1}
    implies: {nodes.virtual: true}
  - say: ["nutanix {version} [(lts|sts|ests)] {!(<machine>|<vm>)}"]
    unless: ["(ahv|aos|prism|files!)", "{nodes.hypervisor=vmware}"]
    sets: {nodes.hypervisor: nutanix-ahv, nodes.nutanix_aos_version: $1}
    implies: {nodes.virtual: true}
