document: scale-out-file-server

# What the page says to those who keep their data on a file server.
clauses:
  - id: scale-out-file-server.under-hyper-v
    kind: statement
    says: For Hyper-V files, a Scale-Out File Server is recommended, and a file server for general use is not.
    section: When to use Scale-Out File Server
    words: This is the recommended file server type when deploying either Hyper-V
    applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    stance: advice
    asked:
      - SOFS for Hyper-V storage
      - Should I keep VHDX files on a general purpose clustered file server?
      - Setting up Hyper-V over SMB, which file server role type should I select?
      - Is an active-active file cluster the better choice for VM disks?
