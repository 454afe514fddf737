pack: oracle-database-clusters
issuer: oracle
subject: "Oracle Database and Real Application Clusters: systems, editions, clouds, network and storage"
revision: "2027-01-05.1"

tiers:
  - id: supported
    label: supported
    level: full
    why: The installation guides use this word for what they list.
  - id: requirement-not-met
    label: a stated requirement is not met; the guide gives no support level
    level: limited
    basis: requirement
    why: The guide requires it without saying how this affects support.
  - id: known-issues-only
    label: not certified; support only for issues known on a certified platform, or shown not to come from the cloud
    level: limited
    why: Oracle helps only with certain issues; it says "not certified", and "unsupported" only about RAC.
  - id: limited-error-correction
    label: Limited Error Correction
    level: limited
    why: Only Severity 1 and security issues are fixed.
  - id: not-supported
    label: not supported
    level: unsupported
    why: The documents use these words without qualification.

documents:
  - id: oracle-grid-19c
    title: Oracle Grid Infrastructure Installation and Upgrade Guide, 19c for Linux
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/cwlin/
    revision: E96272-39, September 2025
    current_on: "2025-09"
    retrieved: "2026-12-24"
    confidence: excerpt
    note: >-
      Read: the list of tables, the checklist of operating systems, the network requirements and the storage options. The table of operating
      systems cites the guides that its other rows come from.
  - id: oracle-rac-upgrade-checklist
    title: Oracle RAC Installation Guide, Oracle RAC Upgrade Checklist
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html
    revision: "19c for Linux and UNIX"
    retrieved: "2026-12-30"
    confidence: excerpt
    note: The checklists of 12.2 and 21c for Windows also require Grid Infrastructure of their own release.
  - id: oracle-26ai-downloads
    title: Oracle AI Database 26ai, downloads for Linux x86-64
    address: https://www.oracle.com/database/technologies/oracle26ai-linux-downloads.html
    revision: release 23.26.1
    not_before: "2026-01-01"
    retrieved: "2026-12-25"
    confidence: excerpt
    note: >-
      It offers the server and Grid Infrastructure, with packages for Oracle Linux 8 and 9. The lists of operating systems in their
      installation guides (January 2026) could not be read.
  - id: oracle-extended-clusters
    title: Cluster Deployment Checklist for Oracle Grid Infrastructure
    address: https://docs.oracle.com/en/database/oracle/oracle-database/26/cwlin/cluster-deployment-checklist.html
    revision: "26ai for Linux"
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The 12.2, 18c and 19c guides describe it as well; they were read in Japanese.
  - id: oracle-grid-storage
    title: Supported Storage Options for Oracle Grid Infrastructure
    address: https://docs.oracle.com/en/database/oracle/oracle-database/21/cwhpx/supported-storage-options-for-oracle-grid-infrastructure.html
    revision: undated copy
    retrieved: "2026-12-24"
    confidence: excerpt
    note: The Linux tables for 12.2 and 23, and the AIX table for 19c, also rule them out.
  - id: oracle-clusterware-guide
    title: Oracle Clusterware Administration and Deployment Guide, hardware concepts and requirements
    address: https://docs.oracle.com/database/121/CWADD/GUID-5E5E564E-3248-487C-8B37-CAFBC7986FF5.htm
    revision: "12.1"
    retrieved: "2026-12-24"
    confidence: secondary
    note: Read on a mirror site. The 19c installation guide also requires switches and a private interface.
  - id: oracle-grid-servers
    title: Oracle Grid Infrastructure, General Server Requirements
    address: https://docs.oracle.com/en/database/oracle/oracle-database/18/cwwin/general-server-requirements.html
    revision: "18c for Windows"
    retrieved: "2026-12-24"
    confidence: full
  - id: Doc1559762.1
    title: How to Manage Oracle Grid Infrastructure During Operating System Upgrades
    address: https://support.oracle.com/knowledge/Oracle%20Database%20Products/1559762_1.html
    revision: "2022-03-24"
    current_on: "2022-03-24"
    retrieved: "2026-12-24"
    confidence: excerpt
    note: Only the public summary was read.
  - id: Doc2688277.1
    title: Oracle Database Support for Non-Oracle Public Cloud Environments
    address: https://support.oracle.com/knowledge/Oracle%20Database%20Products/2688277_1.html
    pinned: https://houseofbrick.com/oracle-licensing-question
    revision: quoted on 2021-06-22
    published: "2020-12-12"
    current_on: "2021-06-22"
    retrieved: "2026-12-24"
    confidence: secondary
    note: >-
      The original requires a login. The list of clouds and the policy on products other than RAC are from a copy dated 2023-04-17
      (3604.tistory.com/650). It does not apply to Oracle's own services within these clouds.
  - id: oracle-se2-rac
    title: Oracle 19c no longer supports RAC in SE
    author: DBA.nl
    address: https://www.dba.nl/en/oracle-19c-no-longer-supports-rac-in-se/
    revision: undated copy
    retrieved: "2026-12-24"
    confidence: secondary
    note: It cites Oracle's Database Licensing Information User Manual, as three other publishers do; the manual was not found.
  - id: oracle-seha
    title: Oracle's blog on Maximum Availability Architecture, on Standard Edition High Availability
    address: https://blogs.oracle.com/maa/?p=950
    revision: undated copy
    retrieved: "2026-12-24"
    confidence: excerpt
  - id: oracle-12.2-error-correction
    title: Oracle Lifetime Support Policy, Oracle Database 12.2.0.1 (unofficial excerpt)
    address: https://www.carajandb.com/en/2020/04/23/oracle-12-2-0-1-support-extended/
    revision: post of 2020-04-23
    current_on: "2020-04-23"
    retrieved: "2026-12-25"
    confidence: secondary
    note: Mike Dietrich's post of 2020-04-15 quotes the same dates from Oracle's notes 742060.1 and 161818.1.
  - id: oracle-grid-12.2
    title: Oracle Grid Infrastructure Installation and Upgrade Guide, 12.2 for Linux
    address: https://docs.oracle.com/en/database/oracle/oracle-database/12.2/cwlin/lot.html
    revision: undated copy
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The list of tables was read. The minimum minor release is that of Oracle Linux 8 in the checklist of the Database Installation Guide.
  - id: oracle-grid-18c
    title: Oracle Grid Infrastructure Installation and Upgrade Guide, 18c for Linux
    address: https://docs.oracle.com/en/database/oracle/oracle-database/18/cwlin/lot.html
    revision: undated copy
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The list of tables was read.
  - id: oracle-rac-containers
    title: Oracle Real Application Clusters in Linux Containers
    address: https://github.com/oracle/docker-images/blob/d5b0a1f76e20c2d42dd1484d894b727c55b5505e/OracleDatabase/RAC/OracleRealApplicationClusters/docs/README_1.md
    revision: as of 2026-08-21
    published: "2022-09-20"
    current_on: "2026-08-21"
    retrieved: "2026-12-26"
    confidence: part
    note: The main README of that folder has had these sentences since 2022-09-20, and now mentions only Podman.
  - id: oracle-data-guard
    title: Oracle Data Guard Concepts and Administration
    address: https://docs.oracle.com/en/database/oracle/oracle-database/21/sbydb/getting-started-with-oracle-data-guard.html
    revision: 21c, F31838-07
    retrieved: "2026-12-29"
    confidence: secondary
    note: >-
      Read in third parties' copies: this chapter, and the beginning of the introduction for 23ai. Two other editions have the same sentence
      on Enterprise Edition. The notes on mixed platforms (413484.1, 1085687.1) were not read.
