# How a plan describes a future end of support.

endings:
  - says: "General Support for vSphere 5.0 and 5.1 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-5.1
  - says: "all support for vSphere 5.0 and 5.1 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-5.1
  - says: "General Support for vSphere 5.5 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-5.5
  - says: "all support for vSphere 5.5 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-5.5
  - says: "General Support for vSphere 6.0 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-6.0
  - says: "all support for vSphere 6.0 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-6.0
  - says: "General Support for vSphere 6.5 and 6.7 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-6.7
  - says: "all support for vSphere 6.5 and 6.7 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-6.7
  - says: "General Support for vSphere 7.0 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-7.0
  - says: "all support for vSphere 7.0 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-7.0
  - says: "General Support for vSphere 8.0 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-8.0
  - says: "all support for vSphere 8.0 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-8.0
  - says: "General Support for vSphere 9.0 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-9.0
  - says: "all support for vSphere 9.0 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-9.0
  - says: "General Support for vSphere 9.1 ends"
    clauses:
      - endoflife-vmware-esxi.general-support-of-9.1
  - says: "all support for vSphere 9.1 ends"
    clauses:
      - endoflife-vmware-esxi.technical-guidance-of-9.1
