# Words about availability groups under the cluster software of Microsoft's partners.

context: {cluster.service: [dxenterprise, serviceguard]}

topics:
  ibm-java: {name: IBM Java, formerly: IBM's Java, phrases: ["ibm (java|jdk|jre|sdk)"], when: {cluster.service: serviceguard}}
  openjdk: {name: OpenJDK, phrases: ["openjdk [java]"], when: {cluster.service: serviceguard}}
  microsoft-support-for-partner-cluster:
    name: Microsoft support for partner cluster software
    formerly: Microsoft's support for the cluster software of a partner
    phrases: ["[cluster] quorum", "cluster (layer|part|side|software|stack)", "{=(dxenterprise|serviceguard|cluster)} itself"]
    near:
      - "{=(does|will|would|can) microsoft [(also|still|officially)] (support|help|troubleshoot|fix)}"
      - "{=(problem|issue|fault|layer|that part|and quorum|itself|troubleshoot|management)}"
    matches: [Will Microsoft troubleshoot the quorum of a SQL Server AG under DxEnterprise]

phrases:
  - {say: ["{=(group|ag|sql server)} itself"], sets: {}}
  - {say: [cluster manager, "[ha [dr]] partner"], when: {workload.product: sql-server}, unless: ["(fci|instance|ag|availability group|windows)"], sets: {workload.topology: availability-group}}
