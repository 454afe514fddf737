document: oracle-12.2-error-correction

applies: {workload.release: oracle-database-12.2}

clauses:
  - id: oracle-12.2-error-correction.limited
    kind: requirement
    says: Oracle Database 12.2 receives all fixes until 30 November 2020.
    section: Limited Error Correction Support
    words: will be limited to Severity 1 production fixes and security fixes
    effective: {from: "2020-12-01", until: "2022-03-31"}
    requires: never
    caps: limited-error-correction
    failed: Since 1 December 2020, Oracle Database 12.2 receives only Severity 1 and security fixes.
    fix: Upgrade to 19c.
    why: The life-cycle data has only the date on which these fixes end.
    stance: limited
    asked:
      - Oracle 12.2.0.1 limited error correction
      - Does Oracle 12cR2 still get patches?
      - We hit a non-critical bug on 12.2, can we get a one-off fix?
      - When did full bug fixing for Oracle 12c Release 2 end?
    examples:
      fails:
        - {as_of: "2020-12-01", workload: {product: oracle-database, release: oracle-database-12.2}}
        - {as_of: "2022-03-31", workload: {product: oracle-database, release: oracle-database-12.2}}
      unknown:
        - {as_of: "2021-01-01", workload: {product: oracle-database}}
      not-applicable:
        - {as_of: "2021-01-01", workload: {product: oracle-database, release: oracle-database-19c}}
