document: ubuntu-pro-description

# The vendors of SQL Server, Oracle Database and SAP have their own lists, for which Canonical does not speak.
applies: {all: [{workload.product: [postgresql, mariadb, mysql, other]}, {some: {nodes: {nodes.os.release: {at_least: ubuntu-16.04}, nodes.virtual: true}}}]}

clauses:
  - id: ubuntu-pro-description.hypervisors
    kind: statement
    says: Ubuntu Pro covers guests on KVM, VMware ESXi, Xen, Hyper-V, VirtualBox, z/VM, OpenStack and public clouds.
    section: Definitions, Covered Hypervisor and Virtual Machine
    words: recognised hypervisor technology (KVM, VMWare ESXi, OpenStack or public cloud)
    applies:
      every:
        nodes:
          any:
            - {nodes.hypervisor: [kvm, vmware, xen, hyper-v, virtualbox, z-vm]}
            - {nodes.cloud: [openstack, aws, azure, google-cloud, alibaba-cloud, ibm-cloud, oracle-cloud]}
    answers: [hypervisor]
    stance: allowed
    asked:
      - What are the Ubuntu supported hypervisors?
      - Does Canonical support Ubuntu VMs on vSphere or Hyper-V?
      - We are moving Ubuntu servers to AWS and Azure, does our Pro subscription cover them?
      - Which virtualization platforms does Ubuntu Advantage include?
