document: sql-server-security-updates

applies: {workload.product: sql-server, workload.release: [sql-server-2014, sql-server-2016]}

clauses:
  - id: sql-server-security-updates.editions
    kind: requirement
    says: Express and Web editions get no Extended Security Updates after the end of support.
    section: Can customers subscribe to ESUs for SQL Server Express, Web, or Developer edition?
    words: Customers can't subscribe to ESUs for SQL Server Express, Web
    requires: {in_matrix: sql-server-security-updates.editions}
    caps: not-supported
    why: Without these updates no support ticket can be opened.
    failed: Support for {workload.release} has ended, and Extended Security Updates are not sold for {workload.edition}.
    fix: Upgrade to a supported release.
    stance: not-allowed
    asked:
      - ESU for SQL Server Express?
      - Can I buy Extended Security Updates for Web edition?
      - Our SQL Express is end of life, can we still get security patches?
      - Which SQL editions are not eligible for ESUs?
    examples:
      holds:
        - {as_of: "2024-07-09", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2014, edition: web}}
        - {as_of: "2026-07-14", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2016, edition: web}}
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2014, edition: standard}}
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2016, edition: standard}}
      fails:
        - {as_of: "2024-07-10", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2014, edition: web}}
        - {as_of: "2024-07-10", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2014, edition: express}}
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2016, edition: web}}
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2016, edition: express}}
      unknown:
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2016}}
      not-applicable:
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: other}}
        - {as_of: "2026-07-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017, edition: web}}

  - id: sql-server-security-updates.scope
    kind: statement
    says: With Extended Security Updates, support tickets can be opened only for these updates and the problems that they cause.
    section: What do ESUs include?
    words: Technical support is limited to issues directly related to the released updates
    stance: process
    asked:
      - Does SQL Server ESU include technical support?
      - Can I open a case about performance on an EOL SQL Server with ESU?
      - An ESU patch broke our instance, will Microsoft take the ticket?
      - Which incidents may I accept from a customer who only has ESUs?
      - Is general break-fix troubleshooting covered after end of support?
      - What can we raise tickets about under SQL Server Extended Security Updates?
      - Does paying for ESU entitle us to general SQL troubleshooting?
      - Can Microsoft refuse an ESU customer's case that is unrelated to the patches?
      - Will they help if an extended security update fails to install on SQL Server?
      - Is a regression from a SQL ESU fix covered?
      - Should I accept a how-to question on an end-of-life SQL Server with ESU?

  - id: sql-server-security-updates.what-they-give
    kind: statement
    says: Critical security updates, and support only for these.
    section: What do ESUs include?
    words: ESUs include Security Updates and Bulletins rated Critical
    applies: {workload.extended_support: extended-security-updates}
    answers: [what-was-bought]
    stance: limited
    asked:
      - What do SQL Server ESUs include?
      - Do Extended Security Updates bring bug fixes or new features?
      - We are considering ESU for our old SQL Server, what do we get for the money?
      - Are only critical vulnerabilities patched under ESU?
