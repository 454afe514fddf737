document: exchange-upgrading-to-subscription-edition

applies: {workload.product: exchange-server, workload.release: ["2016", "2019", subscription-edition]}

clauses:
  - id: exchange-upgrading-to-subscription-edition.no-2013-beside-it
    kind: statement
    says: Subscription Edition Setup blocks installation in an organisation that still has Exchange 2013.
    section: opening
    words: prevents coexistence with Exchange Server 2013
    stance: not-allowed
    asked:
      - Exchange SE and 2013 coexistence
      - Can I migrate directly from Exchange 2013 to SE?
      - The SE prerequisite check fails on a leftover 2013 server in AD, why?
      - Must Exchange 2013 be decommissioned before installing Subscription Edition?

  - id: exchange-upgrading-to-subscription-edition.second-update-ends-coexistence
    kind: statement
    says: Subscription Edition CU2 Setup will block installation in an organisation with any Exchange release that is out of support, so 2016 and 2019 have to be removed by then.
    section: opening
    words: will prohibit coexistence with any version of Exchange Server that
    stance: not-allowed
    asked:
      - Exchange SE CU2 coexistence block
      - Can I keep Exchange 2019 alongside SE CU2?
      - Our migration is dragging on, by when must the 2016 servers be decommissioned?
      - Which SE update stops installing when legacy servers remain in the org?

  - id: exchange-upgrading-to-subscription-edition.in-place
    kind: statement
    says: Subscription Edition installs over Exchange 2019 CU14 or CU15 like an update; to upgrade from 2016, or to change the Windows release, mailboxes are moved to new servers.
    section: opening
    words: supports an in-place upgrade from Exchange Server 2019 Cumulative Update
    asked:
      - Exchange 2019 to SE in-place upgrade
      - Can I upgrade Exchange 2016 to SE on the same server?
      - We want SE and a newer OS together, do we need a side-by-side migration?
      - Which CU is the starting point for the upgrade path to Exchange SE?
