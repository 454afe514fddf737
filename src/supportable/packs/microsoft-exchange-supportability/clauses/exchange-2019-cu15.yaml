document: exchange-2019-cu15

applies: {workload.product: exchange-server}

clauses:
  - id: exchange-2019-cu15.no-2013-beside-it
    kind: statement
    says: Exchange 2019 CU15 cannot coexist with Exchange 2013; Setup blocks installation in such an organisation.
    section: Coexistence with Exchange Server 2013 is blocked
    words: "[all servers with Exchange 2013 are removed first]"
    applies: {workload.release: "2019", workload.cumulative_update: {at_least: 15}}
    stance: not-allowed
    asked:
      - Exchange 2019 CU15 and 2013 coexistence
      - Can I install CU15 while an Exchange 2013 server still exists?
      - The CU15 readiness check is blocked by an old 2013 server in the org, why?
      - Must Exchange 2013 be decommissioned before the 2025 H1 update?

  - id: exchange-2019-cu15.hybrid-needs-it
    kind: statement
    says: In a hybrid deployment, or with archives in Exchange Online, Exchange 2019 is supported only with CU15.
    section: Supportability
    words: "[hybrid deployments need the latest cumulative update]"
    applies: {workload.release: "2019", workload.cumulative_update: {at_most: 14}}
    effective: {from: "2025-02-10"}
    stance: required
    asked:
      - Exchange 2019 hybrid minimum CU
      - Is CU14 still supported in an Office 365 hybrid?
      - Mailboxes are on-prem with cloud archiving, must we update to CU15?
      - Which Exchange 2019 build does a Microsoft 365 hybrid server need?

  - id: exchange-2019-cu15.updates-of-2016
    kind: requirement
    says: Exchange 2016 has the latest cumulative update at the time, or the one before it (N-1); since January 2023, only CU23.
    section: Supportability
    words: "[the latest cumulative update or the one before it]"
    applies: {workload.release: "2016"}
    requires: {in_matrix: exchange-2019-cu15.superseded-2016}
    caps: not-supported
    why: The post names this as the ongoing condition for security updates and support cases.
    failed: "The installed update of {workload.release} is out of support[: {workload.cumulative_update}]."
    fix: Install the latest cumulative update.
    yields_to:
      - {clause: exchange-upgrading-blog.updates-in-support, rule: later-document, why: "The later post names the same updates."}
    asked:
      - Exchange 2016 supported CUs
      - Is Exchange 2016 CU22 still supported?
      - Our 2016 server is several CUs behind, will Microsoft take a case?
      - How outdated may the Exchange 2016 patch level be under the servicing policy?
    examples:
      holds:
        - {as_of: "2016-06-20", workload: {product: exchange-server, release: "2016", cumulative_update: 0}}
        - {as_of: "2016-09-19", workload: {product: exchange-server, release: "2016", cumulative_update: 1}}
        - {as_of: "2016-12-12", workload: {product: exchange-server, release: "2016", cumulative_update: 2}}
        - {as_of: "2017-03-20", workload: {product: exchange-server, release: "2016", cumulative_update: 3}}
        - {as_of: "2017-06-26", workload: {product: exchange-server, release: "2016", cumulative_update: 4}}
        - {as_of: "2017-09-18", workload: {product: exchange-server, release: "2016", cumulative_update: 5}}
        - {as_of: "2017-12-18", workload: {product: exchange-server, release: "2016", cumulative_update: 6}}
        - {as_of: "2018-03-19", workload: {product: exchange-server, release: "2016", cumulative_update: 7}}
        - {as_of: "2018-06-18", workload: {product: exchange-server, release: "2016", cumulative_update: 8}}
        - {as_of: "2018-10-15", workload: {product: exchange-server, release: "2016", cumulative_update: 9}}
        - {as_of: "2019-02-11", workload: {product: exchange-server, release: "2016", cumulative_update: 10}}
        - {as_of: "2019-06-17", workload: {product: exchange-server, release: "2016", cumulative_update: 11}}
        - {as_of: "2019-09-16", workload: {product: exchange-server, release: "2016", cumulative_update: 12}}
        - {as_of: "2019-12-16", workload: {product: exchange-server, release: "2016", cumulative_update: 13}}
        - {as_of: "2020-03-16", workload: {product: exchange-server, release: "2016", cumulative_update: 14}}
        - {as_of: "2020-06-15", workload: {product: exchange-server, release: "2016", cumulative_update: 15}}
        - {as_of: "2020-09-14", workload: {product: exchange-server, release: "2016", cumulative_update: 16}}
        - {as_of: "2020-12-14", workload: {product: exchange-server, release: "2016", cumulative_update: 17}}
        - {as_of: "2021-03-15", workload: {product: exchange-server, release: "2016", cumulative_update: 18}}
        - {as_of: "2021-06-28", workload: {product: exchange-server, release: "2016", cumulative_update: 19}}
        - {as_of: "2021-09-27", workload: {product: exchange-server, release: "2016", cumulative_update: 20}}
        - {as_of: "2022-04-19", workload: {product: exchange-server, release: "2016", cumulative_update: 21}}
        - {as_of: "2023-01-10", workload: {product: exchange-server, release: "2016", cumulative_update: 22}}
        - {as_of: "2025-03-01", workload: {product: exchange-server, release: "2016", cumulative_update: 23}}
      fails:
        - {as_of: "2016-06-21", workload: {product: exchange-server, release: "2016", cumulative_update: 0}}
        - {as_of: "2016-09-20", workload: {product: exchange-server, release: "2016", cumulative_update: 1}}
        - {as_of: "2016-12-13", workload: {product: exchange-server, release: "2016", cumulative_update: 2}}
        - {as_of: "2017-03-21", workload: {product: exchange-server, release: "2016", cumulative_update: 3}}
        - {as_of: "2017-06-27", workload: {product: exchange-server, release: "2016", cumulative_update: 4}}
        - {as_of: "2017-09-19", workload: {product: exchange-server, release: "2016", cumulative_update: 5}}
        - {as_of: "2017-12-19", workload: {product: exchange-server, release: "2016", cumulative_update: 6}}
        - {as_of: "2018-03-20", workload: {product: exchange-server, release: "2016", cumulative_update: 7}}
        - {as_of: "2018-06-19", workload: {product: exchange-server, release: "2016", cumulative_update: 8}}
        - {as_of: "2018-10-16", workload: {product: exchange-server, release: "2016", cumulative_update: 9}}
        - {as_of: "2019-02-12", workload: {product: exchange-server, release: "2016", cumulative_update: 10}}
        - {as_of: "2019-06-18", workload: {product: exchange-server, release: "2016", cumulative_update: 11}}
        - {as_of: "2019-09-17", workload: {product: exchange-server, release: "2016", cumulative_update: 12}}
        - {as_of: "2019-12-17", workload: {product: exchange-server, release: "2016", cumulative_update: 13}}
        - {as_of: "2020-03-17", workload: {product: exchange-server, release: "2016", cumulative_update: 14}}
        - {as_of: "2020-06-16", workload: {product: exchange-server, release: "2016", cumulative_update: 15}}
        - {as_of: "2020-09-15", workload: {product: exchange-server, release: "2016", cumulative_update: 16}}
        - {as_of: "2020-12-15", workload: {product: exchange-server, release: "2016", cumulative_update: 17}}
        - {as_of: "2021-03-16", workload: {product: exchange-server, release: "2016", cumulative_update: 18}}
        - {as_of: "2021-06-29", workload: {product: exchange-server, release: "2016", cumulative_update: 19}}
        - {as_of: "2021-09-28", workload: {product: exchange-server, release: "2016", cumulative_update: 20}}
        - {as_of: "2022-04-20", workload: {product: exchange-server, release: "2016", cumulative_update: 21}}
        - {as_of: "2023-01-11", workload: {product: exchange-server, release: "2016", cumulative_update: 22}}
      unknown:
        - {as_of: "2024-01-01", workload: {product: exchange-server, release: "2016"}}
      not-applicable:
        - {as_of: "2024-01-01", workload: {product: exchange-server, release: "2019"}}
        - {as_of: "2024-01-01", workload: {product: other, release: "2016"}}

  - id: exchange-2019-cu15.updates-of-2019
    kind: requirement
    says: Exchange 2019 has the latest cumulative update at the time, or the one before it (N-1).
    section: Supportability
    words: "[the latest cumulative update or the one before it]"
    applies: {workload.release: "2019"}
    requires: {in_matrix: exchange-2019-cu15.superseded-2019}
    caps: not-supported
    why: The post names this as the ongoing condition for security updates and support cases.
    failed: "The installed update of {workload.release} is out of support[: {workload.cumulative_update}]."
    fix: Install the latest cumulative update.
    yields_to:
      - {clause: exchange-upgrading-blog.updates-in-support, rule: later-document, why: "The later post names the same updates."}
    asked:
      - Exchange 2019 N-1 CU policy
      - Is Exchange 2019 supported two CUs behind?
      - We skipped patching our 2019 DAG for a long time, will Microsoft take a case?
      - Do we have to be on the newest Exchange 2019 build?
    examples:
      holds:
        - {as_of: "2019-06-17", workload: {product: exchange-server, release: "2019", cumulative_update: 0}}
        - {as_of: "2019-09-16", workload: {product: exchange-server, release: "2019", cumulative_update: 1}}
        - {as_of: "2019-12-16", workload: {product: exchange-server, release: "2019", cumulative_update: 2}}
        - {as_of: "2020-03-16", workload: {product: exchange-server, release: "2019", cumulative_update: 3}}
        - {as_of: "2020-06-15", workload: {product: exchange-server, release: "2019", cumulative_update: 4}}
        - {as_of: "2020-09-14", workload: {product: exchange-server, release: "2019", cumulative_update: 5}}
        - {as_of: "2020-12-14", workload: {product: exchange-server, release: "2019", cumulative_update: 6}}
        - {as_of: "2021-03-15", workload: {product: exchange-server, release: "2019", cumulative_update: 7}}
        - {as_of: "2021-06-28", workload: {product: exchange-server, release: "2019", cumulative_update: 8}}
        - {as_of: "2021-09-27", workload: {product: exchange-server, release: "2019", cumulative_update: 9}}
        - {as_of: "2022-04-19", workload: {product: exchange-server, release: "2019", cumulative_update: 10}}
        - {as_of: "2023-05-02", workload: {product: exchange-server, release: "2019", cumulative_update: 11}}
        - {as_of: "2024-02-12", workload: {product: exchange-server, release: "2019", cumulative_update: 12}}
        - {as_of: "2025-02-09", workload: {product: exchange-server, release: "2019", cumulative_update: 13}}
        - {as_of: "2025-03-01", workload: {product: exchange-server, release: "2019", cumulative_update: 14}}
      fails:
        - {as_of: "2019-06-18", workload: {product: exchange-server, release: "2019", cumulative_update: 0}}
        - {as_of: "2019-09-17", workload: {product: exchange-server, release: "2019", cumulative_update: 1}}
        - {as_of: "2019-12-17", workload: {product: exchange-server, release: "2019", cumulative_update: 2}}
        - {as_of: "2020-03-17", workload: {product: exchange-server, release: "2019", cumulative_update: 3}}
        - {as_of: "2020-06-16", workload: {product: exchange-server, release: "2019", cumulative_update: 4}}
        - {as_of: "2020-09-15", workload: {product: exchange-server, release: "2019", cumulative_update: 5}}
        - {as_of: "2020-12-15", workload: {product: exchange-server, release: "2019", cumulative_update: 6}}
        - {as_of: "2021-03-16", workload: {product: exchange-server, release: "2019", cumulative_update: 7}}
        - {as_of: "2021-06-29", workload: {product: exchange-server, release: "2019", cumulative_update: 8}}
        - {as_of: "2021-09-28", workload: {product: exchange-server, release: "2019", cumulative_update: 9}}
        - {as_of: "2022-04-20", workload: {product: exchange-server, release: "2019", cumulative_update: 10}}
        - {as_of: "2023-05-03", workload: {product: exchange-server, release: "2019", cumulative_update: 11}}
        - {as_of: "2024-02-13", workload: {product: exchange-server, release: "2019", cumulative_update: 12}}
        - {as_of: "2025-02-10", workload: {product: exchange-server, release: "2019", cumulative_update: 13}}
      unknown:
        - {as_of: "2024-01-01", workload: {product: exchange-server, release: "2019"}}
      not-applicable:
        - {as_of: "2024-01-01", workload: {product: exchange-server, release: "2016"}}
        - {as_of: "2024-01-01", workload: {product: other, release: "2019"}}

  - id: exchange-2019-cu15.windows-2025
    kind: requirement
    says: Exchange 2019 CU14 and CU15 run on Windows Server 2025, as on 2019 and 2022.
    section: Windows Server 2025 support
    words: "[supported with both CU14 and CU15]"
    effective: {from: "2025-02-10", until: "2025-11-11"}
    applies: {all: [{workload.release: "2019", workload.cumulative_update: {at_least: 14}}, {some: {nodes: {nodes.os.release: windows-server-2025}}}]}
    requires: {every: {nodes: {nodes.os.release: [windows-server-2019, windows-server-2022, windows-server-2025]}}}
    caps: not-supported
    failed: "{workload.release} is not supported on {nodes.os.release}."
    fix: Move the mailboxes to servers with a supported Windows release.
    why: The post adds Windows Server 2025 to the exhaustive list in the 2022 supportability matrix. The matrix of 12 November 2025 supersedes it.
    answers: [product-on-system]
    stance: allowed
    asked:
      - Since when does Exchange 2019 CU14 run on Windows Server 2025?
    examples:
      holds:
        - {as_of: "2025-02-10", workload: {product: exchange-server, release: "2019", cumulative_update: 14}, nodes: [{os: {release: windows-server-2025}}]}
        - {as_of: "2025-11-11", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}, {os: {release: windows-server-2025}}]}
      fails:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}, {os: {release: windows-server-2016}}]}
      unknown:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}, {}]}
      not-applicable:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{os: {release: windows-server-2025}}]}
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2016", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}]}
        - {as_of: "2025-06-01", workload: {product: other, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}]}
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2022}}]}

  - id: exchange-2019-cu15.directory-servers-2025
    kind: requirement
    says: Exchange 2019 CU14 and CU15 work with domain controllers up to Windows Server 2025.
    section: Windows Server 2025 support
    words: "[supported with both CU14 and CU15]"
    effective: {from: "2025-02-10", until: "2025-11-11"}
    applies: {workload.release: "2019", workload.cumulative_update: {at_least: 14}, directory.newest_server_release: windows-server-2025}
    requires: {directory.oldest_server_release: {at_least: windows-server-2012-r2}}
    caps: not-supported
    failed: "{workload.release} does not support domain controllers with {directory.oldest_server_release}."
    fix: Replace the domain controllers that are older than Windows Server 2012 R2.
    why: The post adds Windows Server 2025 to the exhaustive list in the 2022 supportability matrix. The matrix of 12 November 2025 supersedes it.
    stance: allowed
    asked:
      - Since when does Exchange 2019 CU14 work with domain controllers of 2025?
    examples:
      holds:
        - {as_of: "2025-02-10", workload: {product: exchange-server, release: "2019", cumulative_update: 14}, directory: {oldest_server_release: windows-server-2012-r2, newest_server_release: windows-server-2025}}
        - {as_of: "2025-11-11", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, directory: {oldest_server_release: windows-server-2025, newest_server_release: windows-server-2025}}
      fails:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, directory: {oldest_server_release: windows-server-2012, newest_server_release: windows-server-2025}}
      unknown:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, directory: {newest_server_release: windows-server-2025}}
      not-applicable:
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 13}, directory: {oldest_server_release: windows-server-2012-r2, newest_server_release: windows-server-2025}}
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2016", cumulative_update: 15}, directory: {oldest_server_release: windows-server-2012-r2, newest_server_release: windows-server-2025}}
        - {as_of: "2025-06-01", workload: {product: other, release: "2019", cumulative_update: 15}, directory: {oldest_server_release: windows-server-2012-r2, newest_server_release: windows-server-2025}}
        - {as_of: "2025-06-01", workload: {product: exchange-server, release: "2019", cumulative_update: 15}, directory: {oldest_server_release: windows-server-2016, newest_server_release: windows-server-2022}}
