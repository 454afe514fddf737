document: exchange-upgrading-blog

applies: {workload.product: exchange-server}

clauses:
  - id: exchange-upgrading-blog.updates-in-support
    kind: requirement
    says: Exchange 2016 has CU23, and Exchange 2019 has CU14 or CU15; no other updates are supported.
    section: table of versions and their support
    words: "[paraphrase: all other versions and builds are not supported]"
    applies: {workload.release: ["2016", "2019"]}
    requires: {any: [{workload.cumulative_update: {at_least: 23}}, {workload.release: "2019", workload.cumulative_update: {at_least: 14}}]}
    caps: not-supported
    failed: "The installed update of {workload.release} is out of support[: {workload.cumulative_update}]."
    fix: Move to Exchange Server SE. The first step is the last cumulative update of {workload.release}.
    why: The announcement uses these words for all other updates. Subscription Edition has only one version so far, so no update is required for it.
    asked:
      - Currently supported Exchange builds
      - Is Exchange 2019 CU13 still supported?
      - Getting ready for SE, which patch level must our 2016 and 2019 servers be on?
      - Will Microsoft accept a ticket for Exchange 2019 CU12 or 2016 CU21?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2016", cumulative_update: 23}}
        - {workload: {product: exchange-server, release: "2016", cumulative_update: 24}}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 14}}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 15}}
      fails:
        - {workload: {product: exchange-server, release: "2016", cumulative_update: 22}}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}}
      unknown:
        - {workload: {product: exchange-server, release: "2016"}}
        - {workload: {release: "2016", cumulative_update: 23}}
      not-applicable:
        - {workload: {product: exchange-server, release: subscription-edition, cumulative_update: 0}}
