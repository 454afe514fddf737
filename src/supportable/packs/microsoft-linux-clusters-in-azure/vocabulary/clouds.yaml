# Phrases for the databases of SAP in Azure.
topics:
  several-sap-database-instances:
    name: several SAP database instances in one cluster
    formerly: several database instances of SAP in one cluster
    phrases: ["(two|three|four|five|six|several|multiple) [sap] (<database>|dbms) instance"]
    near: ["{=sap}"]
    when: {nodes.cloud: azure}
    implies: {workload.product: sap-netweaver}
    clustered: true
    unless: ["(own|each|per|separate|clusters!)"]
