# When the issuer is involved, and the questions that must be answered before anything is called supported.

involved: {nodes.hypervisor: vmware}

not_covered:
  - field: cluster.scsi_bus_sharing
    text: Is it supported with SCSI bus sharing set to "{value}"?
