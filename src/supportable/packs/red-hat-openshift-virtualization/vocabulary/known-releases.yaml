# Which releases exist. The upper bounds are ours: they leave room for the next two minor releases.

known_releases:
  - name: OpenShift Virtualization
    when: {nodes.hypervisor: openshift-virtualization}
    fields: [nodes.hypervisor_version]
    ranges: [{below: "4.25"}]
    newest: "4.22"
    source: endoflife.date, products/red-hat-openshift.md, commit a70eca337600; it uses OpenShift's version numbers
