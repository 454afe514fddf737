document: exchange-extended-protection

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}}

clauses:
  - id: exchange-extended-protection.load-balancers
    kind: statement
    says: Extended Protection is not supported with SSL offloading; it is supported with SSL bridging if the load balancer and Exchange use the same certificate.
    section: SSL Offloading and SSL Bridging scenarios
    words: Extended Protection is not supported in environments that use SSL offloading
    asked:
      - Exchange Extended Protection SSL offload
      - Can my F5 or Kemp terminate TLS with Extended Protection enabled?
      - Outlook keeps prompting for passwords behind the load balancer since we turned on EP, why?
      - Does re-encryption on a NetScaler need the identical cert as the Exchange servers?
