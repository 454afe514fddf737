document: article-1543363

applies: {all: [{cluster.service: pacemaker}, {every: {nodes: {nodes.os.release: [rhel-7, rhel-8, rhel-9], nodes.hypervisor: z-vm}}}]}

clauses:
  - id: article-1543363.ibm-z
    kind: statement
    says: RHEL 7 to 9 clusters can run in z/VM guests on IBM Z.
    section: Applicable Environments
    words: RHEL High Availability cluster running on IBM z/VM guests
    applies: {every: {nodes: {nodes.os.architecture: s390x}}}
    stance: allowed
    asked:
      - RHEL HA on s390x supported?
      - Can Pacemaker run in z/VM guests?
      - We are moving Linux to the mainframe and need Red Hat clustering there
      - Is the High Availability Add-On available for zLinux or LinuxONE virtual machines?
