document: aws-sap-setup

applies: {all: [{workload.product: [sap-hana, sap-s4hana, sap-netweaver], cluster.service: [pacemaker, lifekeeper]}, {some: {nodes: {nodes.cloud: aws}}}]}

clauses:
  - id: aws-sap-setup.zones
    kind: statement
    says: >-
      A cluster for SAP may span availability zones in one VPC; it is reached through an overlay IP address outside the VPC's CIDR range.
    section: SAP on AWS High Availability Setup
    words: multiple Availability Zones within an AWS Region
    stance: allowed
    asked:
      - SAP Pacemaker multi-AZ overlay IP
      - Can an SAP HA cluster on AWS stretch across two availability zones?
      - Our HANA nodes sit in different EC2 subnets, how does the virtual IP fail over?
      - Must the floating VIP for ASCS be outside the VPC CIDR block?
