document: sql-server-2016-requirements

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2016}}

clauses:
  - id: sql-server-2016-requirements.windows-2012
    kind: requirement
    says: SQL Server 2016 and later does not run on Windows Server releases before 2012.
    section: Software requirements
    words: Windows Server 2012 or greater
    level_words: Operating system support for SQL Server 2016
    applies: {some: {nodes: {nodes.os.release: {below: windows-server-2012}}}}
    requires: never
    caps: not-supported
    why: This is the page's minimum requirement for installing and running it.
    failed: "{workload.release} is not supported on {nodes.os.release}."
    fix: Install it on a later Windows Server release.
    answers: [product-on-system]
    stance: not-allowed
    asked:
      - Minimum OS for SQL Server 2016?
      - Can SQL Server 2016 be installed on Windows Server 2008 R2?
      - Setup says the operating system is not supported on our 2008 box, why?
      - What is the oldest Windows Server for newer SQL versions?
    examples:
      fails:
        - {workload: {product: sql-server, release: sql-server-2016}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2019}}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2016}}
      not-applicable:
        - {workload: {product: sql-server, release: sql-server-2016}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: other, release: sql-server-2016}, nodes: [{os: {release: windows-server-2008-r2}}]}

  - id: sql-server-2016-requirements.x64-and-servers
    kind: statement
    says: SQL Server 2016 and later has no 32-bit (x86) version and needs Windows 8 or later; the Enterprise and Web editions need Windows Server.
    section: Hardware requirements; Operating system support
    words: "[x64 only; table of editions by Windows]"
    stance: required
    asked:
      - 32-bit SQL Server 2016 supported?
      - Can I install SQL Server Enterprise on Windows 10?
      - Setup of SQL 2016 refuses my Windows 7 PC, why?
      - Do Web and Enterprise editions need a server OS rather than a desktop?
      - Is newer SQL Server 64-bit only?

  - id: sql-server-2016-requirements.case-insensitive
    kind: statement
    says: SQL Server 2016 to 2019 is not supported on Windows with case sensitivity enabled.
    section: Operating system support
    words: "[no installation where case sensitivity is enabled]"
    applies: {workload.release: {at_most: sql-server-2019}}
    stance: not-allowed
    asked:
      - SQL Server on case-sensitive Windows?
      - Is SQL Server 2019 supported with NTFS case sensitivity enabled?
      - We set obcaseinsensitive to 0 and SQL setup now fails, is that supported?
      - May the operating system under SQL 2017 distinguish upper and lower case file names?
