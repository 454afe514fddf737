waivers:
  - clause: own-dates-ours-csv.within-life-cycle
    issuer: application-vendor
    reference: contract 17
    approver: the vendor's account manager
    reason: support was extended for this server
    granted: 2025-04-01
    until: 2099-12-31+00:00
    clause_digest: 317f3ecd233c
