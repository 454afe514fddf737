# How changes are carried out.

procedures:
  - field: workload.release
    before: {workload.release: "2019", workload.cumulative_update: 14}
    after: {workload.release: subscription-edition}
    title: Upgrade to {value} in place
    steps:
      - do: Run Setup, which installs over your CU14 like a cumulative update, and restart the server.
    order: Upgrade one server at a time.
    rolling: true
    impact: irreversible
    work: update
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: workload.release
    before: {workload.release: "2019", workload.cumulative_update: 15}
    after: {workload.release: subscription-edition}
    title: Upgrade to {value} in place
    steps:
      - do: Run Setup, which installs over your CU15 like a cumulative update, and restart the server.
    order: Upgrade one server at a time.
    rolling: true
    impact: irreversible
    work: update
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: workload.release
    before: {workload.release: "2019", workload.cumulative_update: {above: 15}}
    after: {workload.release: subscription-edition}
    steps:
      - before: Check the number of your update, because only CU14 and CU15 can be upgraded in place.
      - do: If it is another, install new servers.
      - data: Move the mailboxes to the new servers, any arbitration mailboxes first.
    beside: true
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: workload.release
    before: {workload.release: "2019"}
    after: {workload.release: subscription-edition}
    title: Upgrade to {value} in place
    steps:
      - do: Run Setup, which installs it like a cumulative update, and restart the server.
    order: Upgrade one server at a time.
    rolling: true
    impact: irreversible
    work: update
    times: 2
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: workload.release
    before: {workload.release: "2016"}
    after: {workload.release: subscription-edition}
    steps:
      - do: Install the new release on new servers.
      - data: Move the mailboxes, any arbitration mailboxes first.
    beside: true
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: workload.release
    before: {workload.release: "2013"}
    after: {workload.release: subscription-edition}
    steps:
      - before: First move the mailboxes to Exchange 2019 CU14 (not CU15) on Windows Server 2022, and remove Exchange 2013, which cannot coexist with SE.
      - do: If you stay on that Windows release, upgrade in place, and skip the rest. Otherwise install new servers.
      - data: Move the mailboxes to the new servers, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 2
    source: Microsoft, Exchange Server system requirements, 2021-07-14; Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2010"}
    after: {workload.release: subscription-edition}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2016 CU23: the new release cannot be installed alongside Exchange 2010."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 2
    source: Microsoft, Exchange Server system requirements, 2021-07-14; Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2007"}
    after: {workload.release: subscription-edition}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2013, then 2019 CU14: the new release cannot be installed alongside Exchange 2007."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 3
    source: Microsoft, Exchange Server system requirements, 2021-07-14; Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2003"}
    after: {workload.release: subscription-edition}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2010, then 2016 CU23: the new release cannot be installed alongside Exchange 2003."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 3
    source: Microsoft, Exchange Server system requirements, 2021-07-14; Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2010"}
    after: {workload.release: "2019"}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2016: the new release cannot be installed alongside Exchange 2010."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 2
    source: Microsoft, Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2007"}
    after: {workload.release: {at_least: "2016"}}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2013: the new release cannot be installed alongside Exchange 2007."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 2
    source: Microsoft, Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2003"}
    after: {workload.release: "2019"}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2010, then 2016: the new release cannot be installed alongside Exchange 2003."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 3
    source: Microsoft, Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: "2003"}
    after: {workload.release: {at_least: "2013"}}
    steps:
      - before: "First move the mailboxes to interim servers with Exchange 2010: the new release cannot be installed alongside Exchange 2003."
      - before: Remove each old release before you install the next.
      - do: Install the new release on new servers.
      - data: Move the mailboxes again, any arbitration mailboxes first.
    beside: true
    work: migration
    times: 2
    source: Microsoft, Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: {at_most: "2000"}}
    after: {workload.release: {at_least: "2013"}}
    steps:
      - before: "Ask Microsoft which intermediate releases to use: the new release cannot coexist with one this old."
    beside: true
    source: Microsoft, Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.release
    before: {workload.release: {at_most: "2003"}}
    after: {workload.release: {at_least: "2007"}}
    steps:
      - do: Install the new release on new servers with 64-bit Windows; there is no in-place upgrade.
      - data: Move the mailboxes.
    beside: true
    source: Windows IT Pro, on upgrading Exchange Server 2003 in place; a secondary source
    no_vendor_document: true
    rank: 10

  - field: workload.release
    before: {workload.release: {at_least: "2007"}}
    steps:
      - do: Install the new release on new servers.
      - data: Move the mailboxes, any arbitration mailboxes first.
    beside: true
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01, on legacy upgrades
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    rank: 10

  - field: nodes.os.release
    before:
      any:
        - {workload.release: {at_least: "2010"}}
        # No earlier release is listed for these systems.
        - {workload.product: exchange-server, nodes.os.release: {at_least: windows-server-2012}}
    steps:
      - warning: Windows cannot be upgraded while Exchange is installed, and all DAG members must run the same release.
      - do: Install Exchange on the new servers.
      - do: At once, give each new server its certificate, and its internal and external URLs, including that of Autodiscover.
      - do: Re-create your Receive connectors there, and add the new servers to the Send connectors.
      - do: Create a new DAG with its witness, and add the new servers. If the witness does not run Exchange, first make Exchange Trusted Subsystem an administrator there.
        when: {cluster.service: {present: true}}
      - do: Add database copies, run `Test-ReplicationHealth`, and test a switchover.
        when: {cluster.service: {present: true}}
      - then: Test client access and mail flow on the new servers. Then point the clients' names and the incoming mail to them.
      - data: Move the mailboxes to the new servers, any arbitration mailboxes first.
    beside: true
    not_in_place: true
    source: >-
      Microsoft, Exchange Server supportability matrix, 2025-11-12; Plan for high availability, 2025-04-30; Deploying high availability,
      undated; Manage database availability groups, and Configure mail flow and client access, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/supportability-matrix
    rank: 10

  - field: nodes.os.release
    before: {workload.release: "2007"}
    steps:
      - warning: Windows cannot be upgraded while Exchange is installed.
      - do: Install Exchange on new servers.
      - do: At once, give each new server its certificate, and its internal and external URLs, including that of Autodiscover.
      - do: Re-create your Receive connectors there, and add the new servers to the Send connectors.
      - do: Test client access and mail flow on the new servers. Then point the clients' names and the incoming mail to them.
      - data: Move the mailboxes, any arbitration mailboxes first.
    beside: true
    not_in_place: true
    source: Microsoft, Exchange team blog, Mission Impossible, 2007-10-04; Configure mail flow and client access, 2021-07-14, written for 2016 and 2019
    address: https://blogs.technet.com/b/exchange/archive/2007/10/04/3404068.aspx
    rank: 10

  - field: nodes.domain_role
    before: {workload.product: exchange-server, nodes.domain_role: [domain-controller, read-only-domain-controller]}
    title: Replace {nodes} with a member server{each}
    steps:
      - warning: Do not demote a domain controller while Exchange is installed on it.
      - do: Add a member server to the cluster, then remove the old node.
    order: Add each new node before you remove an old one.
    work: upgrade
    source: Microsoft, Exchange Server system requirements, 2021-07-14, written for Exchange 2010 and later
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    rank: 10

  - field: workload.cumulative_update
    before: {workload.release: ["2016", "2019"]}
    steps:
      - do: Run Setup, and restart the server.
    order: Upgrade one server at a time.
    rolling: true
    impact: irreversible
    source: Microsoft, Upgrade Exchange to the latest Cumulative Update, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates
    rank: 10

upgrade_paths:
  - field: workload.release
    before: {workload.release: "2019", workload.cumulative_update: {at_most: 13}}
    after: {workload.release: subscription-edition}
    via: {workload.cumulative_update: 15}
    why: Exchange Server SE installs only over CU14 or CU15.
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se

  - field: workload.release
    before: {workload.release: "2019", workload.cumulative_update: {at_most: 13}}
    after: {workload.release: subscription-edition}
    via: {workload.cumulative_update: 15}
    beside: true
    why: Exchange Server SE can be installed alongside Exchange 2019 only with CU14 or later.
    source: Microsoft, Exchange team blog, Exchange Server Roadmap Update

  - field: workload.release
    before: {workload.release: "2016", workload.cumulative_update: {at_most: 22}}
    after: {workload.release: subscription-edition}
    via: {workload.cumulative_update: 23}
    beside: true
    why: Exchange Server SE can be installed alongside Exchange 2016 only with CU23.
    source: Microsoft, Upgrade to Exchange Server SE, 2025-07-01
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se

new_system_settings:
  - after: {workload.product: exchange-server, nodes.os.release: {at_least: windows-server-2025}}
    set: {nodes.credential_guard: false}
    how: "Disable Credential Guard: this Windows release enables it by default, and Exchange is not supported with it."
    source: Microsoft, Exchange Health Checker, CredentialGuardCheck, 2026-04-02

procedure_notes:
  - field: nodes.os.release
    after: {workload.release: {at_least: "2010"}, cluster.service: mscs}
    beside: true
    steps:
      - do: Join the new servers to one domain as member servers, all with the same Windows release. The new DAG will create their cluster.
    source: Microsoft, Plan for high availability, 2018-07-09; Manage database availability groups, 2021-07-14
    address: https://learn.microsoft.com/exchange/high-availability/plan-ha

  # Under `then`, the last note comes first: certificates and connectors, the DAG, and then the clients.
  - field: workload.release
    before: {workload.product: exchange-server}
    after: {workload.release: {at_least: "2007"}}
    beside: true
    steps:
      - then: Test client access and mail flow on the new servers. Then point the clients' names and the incoming mail to them.
    source: Microsoft, Configure mail flow and client access on Exchange servers, 2021-07-14, written for 2016 and 2019
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/configure-mail-flow-and-client-access

  - field: workload.release
    after: {workload.release: {at_least: "2010"}, cluster.service: mscs}
    beside: true
    steps:
      - then: Create a new DAG with its witness, and add the new servers. If the witness does not run Exchange, first make Exchange Trusted Subsystem an administrator there.
      - then: Add database copies, run `Test-ReplicationHealth`, and test a switchover.
    source: Microsoft, Deploying high availability, undated; Manage database availability groups, 2021-07-14
    address: https://learn.microsoft.com/exchange/high-availability/deploy-ha

  - field: workload.release
    before: {workload.product: exchange-server}
    after: {workload.release: {at_least: "2007"}}
    beside: true
    steps:
      - then: At once, give each new server its certificate, and its internal and external URLs, including that of Autodiscover.
      - then: Re-create your Receive connectors there, and add the new servers to the Send connectors.
    source: Microsoft, Configure mail flow and client access on Exchange servers, 2021-07-14, steps 1 to 6
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/configure-mail-flow-and-client-access

  # Its article is also the source for the procedures' order of mailboxes.
  - field: [nodes.os.release, workload.release, cluster.service]
    before: {any: [{workload.product: exchange-server}, {workload.release: {at_most: subscription-edition}}]}
    beside: true
    steps:
      - data_loss: Remove an old database or server only when it holds no mailbox of any kind, and no queued mail.
      - data: "Move every remaining mailbox in this order: arbitration, users and archives, other system mailboxes, public folders."
      - clients: Point applications and devices that name an old server to the new ones. Check in the old servers' logs that no client or mail still arrives.
      - retire: When all moves are complete, remove the move requests and any migration batches. A request that is left blocks the uninstall.
        when: {workload.release: {at_least: "2010"}}
      - retire: Take the old servers out of the Send connectors, and remove their empty databases with all copies.
      - retire: Remove each old server from its DAG, and then the DAG.
        when: {workload.release: {at_least: "2010"}, cluster.service: {present: true}}
        if_unknown: With a DAG
      - retire: Uninstall Exchange from each old server. Switching it off leaves it in Active Directory.
    source: >-
      Microsoft, Exchange team blog, Decommissioning Exchange Server 2016, August 2024, read in Microsoft Japan's translation; Manage
      database availability group membership, and Remove a database availability group, 2021-07-14
    address: https://techcommunity.microsoft.com/blog/exchange/decommissioning-exchange-server-2016/4214475

  # These are under `data`, so that a step which also brings a new release or system has them only once.
  - field: cluster.service
    before: {workload.product: exchange-server}
    after: {workload.release: {at_least: "2007"}}
    beside: true
    steps:
      - data: At once, give each new server its certificate, and its internal and external URLs, including that of Autodiscover.
      - data: Re-create your Receive connectors there, and add the new servers to the Send connectors.
      - data: Test client access and mail flow on the new servers. Then point the clients' names and the incoming mail to them.
    source: Microsoft, Configure mail flow and client access on Exchange servers, 2021-07-14, written for 2016 and 2019
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/configure-mail-flow-and-client-access

  - field: workload.release
    kind: warning
    before: {workload.product: exchange-server}
    after: {workload.release: subscription-edition}
    purchase: Software Assurance or a cloud subscription
    says: Exchange Server SE needs Software Assurance for its licences and CALs, or a cloud subscription for all users.
    source: Microsoft, Exchange team blog, on licensing, in the replies to Announcing Exchange 2016 / 2019 Extended Security Update program; undated
    address: https://techcommunity.microsoft.com/blog/exchange/announcing-exchange-2016--2019-extended-security-update-program/4433495/replies/4456037

  - field: workload.release
    before: {workload.release: ["2016", "2019"]}
    after: {workload.release: subscription-edition}
    beside: true
    steps:
      - after: Have all old servers removed before SE CU1, which is not supported alongside them.
    source: Microsoft, Upgrading your organization from current versions to Exchange Server SE; Japanese translation of 2026-05-25
    address: https://techcommunity.microsoft.com/t5/exchange-team-blog/upgrading-your-organization-from-current-versions-to-exchange/ba-p/4241305

  - field: [workload.release, workload.cumulative_update]
    before: {workload.release: ["2016", "2019"]}
    steps:
      - do: "One server at a time: check that the database copies that take over are healthy and current."
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - do: "Put the server into maintenance mode: set HubTransport to Draining (`Set-ServerComponentState`), and restart MSExchangeTransport."
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - do: Set UMCallRouter to Draining.
        when: [{workload.release: "2016", cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - do: Run `StartDagServerMaintenance.ps1`, and send the queued mail to another server (`Redirect-Message`).
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - do: Set ServerWideOffline to Inactive, and check that the queues are empty (`Get-Queue`).
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - then: "Return the server to service: set ServerWideOffline to Active, and run `StopDagServerMaintenance.ps1`."
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - then: Set UMCallRouter to Active.
        when: [{workload.release: "2016", cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - then: Set HubTransport to Active, restart MSExchangeTransport, and check `Get-ServerComponentState`.
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
      - wait: Wait until its database copies are healthy and current again before you begin the next server.
        when: [{cluster.service: {present: true}}, {workload.topology: database-availability-group}]
        if_unknown: In a DAG
    source: Microsoft, Manage database availability groups, 2021-07-14; Activate a mailbox database copy, as of 2022-04-27
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/manage-dags

  - field: workload.release
    before: {workload.release: "2019"}
    steps:
      - warning: Setup cannot be undone, and overwrites customised configuration files.
      - before: Save your customised files, and back up Active Directory, whose schema Setup may update.
      - then: Apply your customised settings again.
    source: Microsoft, Upgrade Exchange to the latest Cumulative Update, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates

  - field: workload.cumulative_update
    before: {workload.release: ["2016", "2019"]}
    steps:
      - warning: Setup cannot be undone, and overwrites customised configuration files.
      - before: Save your customised files, and back up Active Directory, whose schema Setup may update.
      - then: Apply your customised settings again.
    source: Microsoft, Upgrade Exchange to the latest Cumulative Update, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates

  - field: workload.release
    before: {workload.release: ["2016", "2019"]}
    after: {workload.release: subscription-edition}
    beside: true
    steps:
      - before: Check that no Exchange 2013 server remains.
      - before: Back up and prepare Active Directory.
    source: Microsoft, Upgrade Exchange to the latest Cumulative Update, and Exchange Server system requirements, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates

  - field: workload.cumulative_update
    kind: warning
    before: {workload.release: "2019"}
    after: {workload.cumulative_update: {at_least: 14}}
    says: Setup enables Extended Protection, which can lock clients out if a load balancer offloads SSL or has another certificate.
    source: Microsoft, Configure Windows Extended Protection in Exchange Server; undated, read in part
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/security-best-practices/exchange-extended-protection

  - field: workload.release
    kind: warning
    before: {workload.product: exchange-server}
    after: {workload.release: subscription-edition}
    says: Setup enables Extended Protection, which can lock clients out if a load balancer offloads SSL or has another certificate.
    source: Microsoft, Configure Windows Extended Protection in Exchange Server; undated, read in part
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/security-best-practices/exchange-extended-protection

  - field: [workload.release, workload.cumulative_update]
    kind: way-back
    before: {workload.release: ["2016", "2019"]}
    says: None. Uninstalling the update removes Exchange from the server.
    source: Microsoft, Upgrade Exchange to the latest Cumulative Update, 2021-07-14
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates

# The copies that were read:
# https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/1e212a177f721d9e3ef902e1bd5a0f4117879db9/Exchange/ExchangeServer/plan-and-deploy/install-cumulative-updates.md
