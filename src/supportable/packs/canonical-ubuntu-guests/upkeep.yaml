# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: a Canonical support policy for Pacemaker clusters as a whole (its pages rate individual agents)
    day: "2026-12-25"
    about: {cluster.service: pacemaker, nodes.os.release: {at_least: ubuntu-16.04}}
  - text: this hypervisor or cloud in Canonical's "Ubuntu Pro service description"
    day: "2026-12-25"
    about: {nodes.os.release: {at_least: ubuntu-16.04}, nodes.virtual: true}
