# The witness of a database availability group.
parts:
  - of: exchange-manage-dags.trusted-subsystem-on-witness
    rules:
      - {uses: trusted-subsystem-on-witness}
      - {uses: non-exchange-witness, provided: Exchange Trusted Subsystem is a local administrator there}
      - uses: witness-without-trusted-subsystem
        caps: requirement-not-met
        failed: Exchange Trusted Subsystem is not a local administrator of the witness server.
        fix: Add it to the local Administrators there, or use an Exchange server outside the DAG.

  - of: exchange-manage-dags.witness-in-same-forest
    rules:
      - {uses: dag-witness-in-other-domain, provided: that domain is in the forest of the DAG}

  - of: exchange-manage-dags.witness-is-no-member
    rules:
      - {uses: witness-in-other-dag}

  - of: exchange-manage-dags.one-witness-for-several
    rules:
      - {uses: witness-for-several-dags, provided: each DAG has a directory of its own there}
      - uses: shared-witness-directory
        caps: requirement-not-met
        failed: Several DAGs have one witness directory.
        fix: Give each DAG a directory of its own.

  - of: exchange-manage-dags.alternate-witness
    rules:
      - {uses: alternate-witness}

  - of: exchange-plan-ha.windows-of-the-witness
    rules:
      - {uses: dag-witness-on-other-windows}

  - of: exchange-azure-witness.virtual-machine
    rules:
      - {uses: dag-witness-in-azure-vm}

  - of: exchange-azure-witness.domain-controller
    rules:
      - {uses: dag-witness-on-domain-controller, provided: you accept that Microsoft advises against a witness on a domain controller}
