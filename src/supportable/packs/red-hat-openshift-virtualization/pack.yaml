pack: red-hat-openshift-virtualization
issuer: red-hat
subject: Windows clusters in guests of OpenShift Virtualization
revision: "2026-12-25"

tiers:
  - id: as-described
    label: as the documents describe it
    level: full
    why: The documents name no grade.
  - id: requirement-not-met
    label: a stated requirement is not met; the document names no grade
    level: limited
    why: The document asks for it without saying what becomes of support.

documents:
  - id: openshift-shared-lun
    title: OpenShift Virtualization, Share a LUN-backed disk between multiple VMs
    address: https://docs.redhat.com/en/documentation/red_hat_openshift_virtualization/4.21/configure-virt_configuring_disk_sharing_lun
    revision: "4.21"
    retrieved: "2026-12-25"
    confidence: excerpt
