matrix: kb4047326.clouds
document: KB4047326
section: Supported virtualization technologies
words: such as Azure Virtual Machine, Amazon EC2, and Google Cloud
unlisted: unknown
unlisted_why: The document says "such as", so another cloud may also qualify.
columns: [nodes.cloud]
rows:
  - {id: named, nodes.cloud: [azure, azure-vmware-solution, aws, google-cloud]}
  - {id: own-machines, nodes.cloud: none}
