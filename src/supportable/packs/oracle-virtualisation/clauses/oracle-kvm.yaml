document: oracle-kvm

applies: {all: [{workload.product: oracle-database}, {some: {nodes: {nodes.hypervisor: oracle-linux-kvm}}}]}

clauses:
  - id: oracle-kvm.certified
    kind: statement
    says: Oracle Linux KVM is certified for Oracle Database 12.1, 18c and 19c, single instance and RAC, with Oracle Linux 7 starting with 7.4.
    section: Quotation from Oracle
    words: certified with 12cR1,18c and 19c Oracle Single Instance and Oracle RAC
    stance: allowed
    asked:
      - Oracle Database on OLVM
      - Is Oracle RAC certified on Oracle's KVM?
      - We are leaving VMware for Oracle Linux Virtualization Manager, can 19c go there?
      - Which database versions and guest OS are supported on the Oracle KVM hypervisor?
