document: sql-server-tls

applies: {workload.product: sql-server}

clauses:
  - id: sql-server-tls.versions
    kind: statement
    says: TLS 1.3 is supported starting with SQL Server 2022, with TDS 8.0; TLS 1.2 stays enabled alongside it.
    section: opening
    words: Do not disable TLS 1.2 on the machine
    asked:
      - TLS 1.3 with SQL Server?
      - Does SQL Server 2019 support TLS 1.3?
      - Security wants TLS 1.2 disabled in Schannel, will SQL Server 2022 still work?
      - Is strict encryption with TDS 8.0 needed for the newest SSL protocol?
