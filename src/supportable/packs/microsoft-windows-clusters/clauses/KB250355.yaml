document: KB250355

applies: {cluster.service: mscs}

clauses:
  - id: kb250355.antivirus
    kind: statement
    says: Antivirus software that is not cluster-aware may cause unexpected failures on a node.
    section: opening
    words: "[paraphrase: antivirus that is not cluster-aware may cause failures]"
    asked:
      - Antivirus on Windows cluster nodes
      - Can a virus scanner break failover clustering?
      - Since installing McAfee our cluster disks fail unexpectedly, could AV be the cause?
      - Does endpoint protection need to be cluster-aware?
