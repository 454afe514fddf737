document: rhel-8-on-aws

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.cloud: aws, nodes.os.release: [rhel-8, rhel-9]}}}]}

clauses:
  - id: rhel-8-on-aws.addresses
    kind: statement
    says: >-
      In AWS, aws-vpc-move-ip moves an overlay IP address between the availability zones of one region; awsvip works within one zone, and
      awseip moves an Elastic IP address.
    section: "4.11"
    words: "[aws-vpc-move-ip for an address that moves between zones of a region]"
    asked:
      - Floating IP for RHEL Pacemaker on EC2?
      - Can awsvip fail over across AZs?
      - Our VIP must move between subnets in a multi-AZ VPC, which agent do we use?
      - How do I fail over a public EIP or secondary private address on Amazon?
