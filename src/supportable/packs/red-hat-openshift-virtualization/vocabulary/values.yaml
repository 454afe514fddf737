values:
  nodes.hypervisor:
    - id: openshift-virtualization
      name: OpenShift Virtualization
      full_name: Red Hat OpenShift Virtualization
      aliases: [OpenShift Virt, KubeVirt, CNV, Container-native Virtualization]
      implies: {nodes.virtual: true}
      built_on: kvm

synonyms:
  OpenShift Virtualization: [OCP Virt, OpenShift Virt, CNV]
