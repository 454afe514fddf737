document: exchange-2019-cu15

applies: {workload.product: exchange-server, any: [{workload.release: subscription-edition}, {workload.release: "2019", workload.cumulative_update: {at_least: 15}}]}

clauses:
  - id: exchange-2019-cu15.tls
    kind: statement
    says: Starting with Exchange 2019 CU15, TLS 1.3 is supported on Windows Server 2022 and later, for all protocols except SMTP.
    section: Partial TLS 1.3 support
    words: "[all protocols except SMTP]"
    asked:
      - Exchange 2019 TLS 1.3
      - Does Exchange support TLS 1.3 for OWA and HTTPS?
      - Mail flow still negotiates an older TLS after CU15, is SMTP excluded?
      - The auditor demands TLS 1.3 encryption, which Windows and CU does our mail server need?
