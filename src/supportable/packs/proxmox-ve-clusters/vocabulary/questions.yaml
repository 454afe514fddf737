# When the issuer is involved.

# Only documents about certain releases were found, so the issuer is not named where the release is unknown.
involved: {nodes.hypervisor: proxmox-ve, nodes.hypervisor_version: {present: true}}
