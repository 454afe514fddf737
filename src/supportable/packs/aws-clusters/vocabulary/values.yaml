issuer: {name: AWS, full_name: Amazon Web Services}

values:
  cluster.shared_storage: [ebs-multi-attach, fsx-for-windows, fsx-for-netapp-ontap]
  nodes.cloud:
    - id: aws
      name: AWS
      full_name: Amazon Web Services
      aliases: [Amazon, Amazon EC2, EC2, AWS EC2, Amazon AWS, Amazon Cloud, Amazon Web Services EC2, AWS Cloud]
      implies: {nodes.virtual: true}

synonyms:
  AWS: [Amazon Web Services]
  EBS: [Elastic Block Store]
