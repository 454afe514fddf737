parts:
  - of: sql-linux-serviceguard.java
    rules:
      - {uses: ibm-java, caps: not-supported, failed: The nodes have IBM's Java., fix: Install OpenJDK.}
      - {uses: openjdk}
  - of: sql-linux-serviceguard.partner
    rules:
      - uses: microsoft-support-for-partner-cluster
        caps: limited-or-none
        failed: For the cluster and its quorum Microsoft refers to HPE.
        fix: Open the case with HPE.
  - of: sql-linux-dxenterprise.partner
    rules:
      - uses: microsoft-support-for-partner-cluster
        caps: limited-or-none
        failed: For the cluster and its quorum Microsoft refers to DH2i.
        fix: Open the case with DH2i.
