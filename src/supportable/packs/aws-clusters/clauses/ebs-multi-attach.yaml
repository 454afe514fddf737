document: ebs-multi-attach

applies: {some: {nodes: {nodes.cloud: aws}}}

clauses:
  - id: ebs-multi-attach.limits
    kind: statement
    says: EBS Multi-Attach shares an io1 or io2 volume among up to 16 Nitro instances in one availability zone; it cannot be a boot volume.
    section: Considerations and limitations
    words: multiple instances that are in the same Availability Zone
    asked:
      - What are the EBS Multi-Attach limitations?
      - Can I attach one EBS volume to several EC2 instances?
      - Multi-Attach is greyed out for my gp3 disk, which volume and instance types qualify?
      - Can a root volume be shared between AWS servers?

  - id: ebs-multi-attach.file-systems
    kind: statement
    says: XFS and ext4 are not safe if several instances use a Multi-Attach volume at the same time; a cluster file system is safe.
    section: Considerations and limitations
    words: not designed to be accessed simultaneously by multiple servers
    asked:
      - ext4 or XFS on EBS Multi-Attach
      - Is it safe to mount XFS read-write on two EC2 instances simultaneously?
      - Files written on one instance are missing or corrupt on the other with a shared EBS disk, why?
      - Do I need GFS2 or OCFS2 on a multi-attached AWS volume?

  - id: ebs-multi-attach.one-zone
    kind: requirement
    says: Instances that share an EBS volume are in one availability zone.
    section: Considerations and limitations
    words: multiple instances that are in the same Availability Zone
    level_words: can be attached to up to 16 Linux instances
    applies: {all: [{cluster.shared_storage: ebs-multi-attach}, {count: {nodes: {at_most: 2}}}]}
    requires: {cluster.geographically_dispersed: false}
    caps: not-possible
    failed: An EBS volume is shared across availability zones.
    fix: Keep the nodes in one zone, or use FSx.
    why: >-
      The sentence that limits the number of instances also limits them to one zone. A cluster with more than two nodes may share a volume
      in each zone and replicate between the zones.
    asked:
      - EBS Multi-Attach cross-AZ
      - Can EC2 instances in different availability zones share an EBS volume?
      - I cannot attach the shared disk to my second cluster node in another AZ, why?
      - Does a multi-AZ cluster on AWS work with one io2 disk?
    examples:
      holds:
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}]}
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: azure}]}
      fails:
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: true}, nodes: [{cloud: aws}, {cloud: aws}]}
      unknown:
        - {cluster: {shared_storage: ebs-multi-attach}, nodes: [{cloud: aws}, {cloud: aws}]}
      not-applicable:
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: other}, {cloud: other}]}
        - {cluster: {shared_storage: fsx-for-windows, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}]}
        - {cluster: {shared_storage: ebs-multi-attach}, nodes: [{cloud: aws}, {cloud: aws}, {cloud: aws}]}

  - id: ebs-multi-attach.sixteen
    kind: requirement
    says: At most 16 instances share an EBS volume.
    section: Considerations and limitations
    words: can be attached to up to 16 Linux instances
    applies: {cluster.shared_storage: ebs-multi-attach, cluster.geographically_dispersed: false}
    requires: {count: {nodes: {at_most: 16}}}
    caps: not-possible
    failed: More than 16 instances share an EBS volume.
    fix: Use at most 16 instances.
    why: The guide states this limit.
    asked:
      - EBS Multi-Attach maximum attachments
      - Can more than 16 EC2 instances use the same EBS volume?
      - We are adding cluster nodes on AWS and hit an attachment limit on the shared disk, what is the cap?
      - How many servers can mount one io2 volume?
    examples:
      holds:
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}]}
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: azure}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}]}
      fails:
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}]}
      unknown:
        - {cluster: {shared_storage: ebs-multi-attach}, nodes: [{cloud: aws}, {cloud: aws}]}
        - {cluster: {shared_storage: ebs-multi-attach, geographically_dispersed: false}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      not-applicable:
        - {cluster: {shared_storage: rdm-physical, geographically_dispersed: false}, nodes: [{cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}, {cloud: aws}]}
