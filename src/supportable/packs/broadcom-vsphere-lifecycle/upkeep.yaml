# Maintenance data for this pack; it does not affect verdicts. See docs/pack-maintenance.md.

# The public source of a document's text, if its address does not show it.
kept_in:
  - document: endoflife-vmware-esxi
    repository: endoflife-date/endoflife.date
    path: products/vmware-esxi.md
    commit: a70eca337600
