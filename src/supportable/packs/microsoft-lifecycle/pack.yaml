pack: microsoft-lifecycle
issuer: microsoft
subject: The life cycle of Microsoft Exchange Server and of the Windows releases that it runs on
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: currently supported under the Lifecycle Policy
    level: full
    why: >-
      The Fixed Policy FAQ calls a product within its dates currently supported, in both the Mainstream and the Extended phase. The Extended
      phase has security updates and paid support but no design changes, so it is reported as a recommendation and does not lower the level.
  - id: extended-phase
    label: Extended Support, with security updates and paid support only
    level: limited
    why: It applies only to a deployment that states that it relies on mainstream support, which the Extended phase does not include.
  - id: product-alone
    label: issues specific to the product are supported, issues involving this operating system are not
    level: limited
    why: The Fixed Policy FAQ says this of a product that is within its life cycle on an operating system that is not.
    provided: life-cycle-product
  - id: support-ended
    label: end of support
    level: unsupported
    why: The policy ends support and servicing with the Extended phase. Any later support must be bought separately and is not counted.
    means:
      - {party: support-provider, modality: may, act: refuse-help}
      - {party: customer, modality: may, act: change-deployment}

release_pages:
  "2003": https://learn.microsoft.com/lifecycle/products/exchange-server-2003
  "2007": https://learn.microsoft.com/lifecycle/products/exchange-server-2007
  "2010": https://learn.microsoft.com/lifecycle/products/exchange-server-2010
  "2013": https://learn.microsoft.com/lifecycle/products/exchange-server-2013
  "2016": https://learn.microsoft.com/lifecycle/products/exchange-server-2016
  "2019": https://learn.microsoft.com/lifecycle/products/exchange-server-2019
  "subscription-edition": https://learn.microsoft.com/lifecycle/products/exchange-server-subscription-edition
  "windows-server-2003": https://learn.microsoft.com/lifecycle/products/windows-server-2003-
  "windows-server-2003-r2": https://learn.microsoft.com/lifecycle/products/windows-server-2003-r2
  "windows-server-2008": https://learn.microsoft.com/lifecycle/products/windows-server-2008
  "windows-server-2008-r2": https://learn.microsoft.com/lifecycle/products/windows-server-2008-r2
  "windows-server-2012": https://learn.microsoft.com/lifecycle/products/windows-server-2012
  "windows-server-2012-r2": https://learn.microsoft.com/lifecycle/products/windows-server-2012-r2
  "windows-server-2016": https://learn.microsoft.com/lifecycle/products/windows-server-2016
  "windows-server-2019": https://learn.microsoft.com/lifecycle/products/windows-server-2019
  "windows-server-2022": https://learn.microsoft.com/lifecycle/products/windows-server-2022
  "windows-server-2025": https://learn.microsoft.com/lifecycle/products/windows-server-2025

documents:
  - id: fixed-lifecycle-policy
    title: Fixed Lifecycle Policy
    address: https://support.microsoft.com/help/14085/fixed-lifecycle-policy
    revision: undated copy
    retrieved: "2026-11-25"
    confidence: excerpt
    note: >-
      Read as far as the table of phases; the footnotes of the table were not read. The page is now at
      learn.microsoft.com/lifecycle/policies/fixed.
  - id: fixed-policy-faq
    title: Lifecycle questions and answers, Fixed Policy
    address: https://learn.microsoft.com/en-US/lifecycle/faq/fixed-policy
    revision: undated copy
    retrieved: "2026-11-25"
    confidence: excerpt
  - id: microsoft-lifecycle-data
    title: Microsoft Lifecycle
    address: https://learn.microsoft.com/lifecycle/products/
    pinned: https://github.com/MicrosoftDocs/lifecycle-data-pr.zh-tw/tree/53d8122567385de712198d2aa25da517e26f1fc9
    revision: files dated 2020-07-28 to 2021-11-03
    published: "2020-08-13"
    current_on: "2021-11-03"
    retrieved: "2026-11-25"
    confidence: full
    note: >-
      Read for Exchange Server 2003 to 2019 and Windows Server 2003 to 2022, in the repository of a translation of these pages.
      One file per product, with the end date of each service pack; the repository was archived in February 2024. The files do not say when
      each date was first announced. Their oldest revisions, dated 2020-07-28 and 2020-08-13, have the same end dates; the Windows Server
      2022 file was added with that release, on 2021-08-18. The Windows Server 2003 R2 file is dated 2021-05-26, six years after its end of
      support.
  - id: endoflife-msexchange
    title: "Microsoft Exchange, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/lifecycle/products/?terms=Exchange%20Server"
    pinned: https://github.com/endoflife-date/endoflife.date/blob/a70eca337600/products/msexchange.md
    revision: commits ddbcb19348f6, 027b2fdfe757 and a70eca337600
    published: "2022-06-29"
    current_on: "2026-08-22"
    retrieved: "2026-11-25"
    confidence: secondary
    note: >-
      Community-maintained from Microsoft's life-cycle pages. It counts as known from commit 82d25a15e, the oldest with the end dates for
      Exchange 5.5 and 2000, which have not changed since.
  - id: endoflife-windows-server
    title: "Microsoft Windows Server, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/lifecycle/products/?terms=Windows%20Server"
    pinned: https://github.com/endoflife-date/endoflife.date/blob/a70eca337600/products/windows-server.md
    revision: commits 446ac0edb56d, 027c7cc89d51 and a70eca337600
    published: "2022-04-11"
    current_on: "2026-08-22"
    retrieved: "2026-11-25"
    confidence: secondary
    note: >-
      Community-maintained from Microsoft's life-cycle pages. It counts as known from commit b086b7d38, the oldest with the end date for
      Windows 2000. Rows that were added or changed later carry the date of their pull request (endoflife-date/endoflife.date, 6148 and
      10519).
  - id: windows-security-updates
    title: Overview of Extended Security Updates for Windows Server
    address: https://learn.microsoft.com/windows-server/get-started/extended-security-updates-overview
    revision: "2025-06-05; 2023-08-03 for Windows Server 2008 and 2008 R2"
    published: "2023-08-03"
    current_on: "2025-06-05"
    retrieved: "2026-12-18"
    confidence: full
    note: >-
      It does not mention Windows Server 2016 yet; "Prepare to deliver Extended Security Updates for Windows Server" (Azure Arc, 2026-07-16)
      does, and the life-cycle pages as read by altrhombus/DataForGeeks (commit 123665a0f818) give the date.
  - id: exchange-security-updates
    title: Announcing Period 2 Exchange 2016/2019 Extended Security Update (ESU) program
    address: https://techcommunity.microsoft.com/blog/exchange/announcing-period-2-exchange-20162019-extended-security-update-esu-program/4511603
    revision: "2026-04-16, changed 2026-10-13"
    published: "2025-07-17"
    current_on: "2026-10-13"
    retrieved: "2026-12-18"
    confidence: full
    note: >-
      Read in the translation by the vendor's Japanese support team (jpmessaging/blog, commit 4dd9cd7360c1), together with the first
      announcement (2025-07-17), which says the same about the first period.
  - id: vinfrastructure-windows-lifecycle
    title: Windows Server lifecycle and end of support
    author: vinfrastructure.it
    address: https://vinfrastructure.it/it/2024/05/windows-server-lifecycle-and-end-of-support/
    revision: "2024-05"
    published: "2024-05"
    retrieved: "2026-11-25"
    confidence: secondary
    note: >-
      A blog that lists the dates of Microsoft's life-cycle pages; the pages for these old releases were not accessible. In 2002, the end of
      support for Windows NT 4.0 was announced for 2003-12-31, with security fixes to 2004-12-31 (redmondmag.com, 2002-10-16); the later
      list takes precedence.
  - id: chitpro-2005-10-25
    title: "[A Microsoft blog on the end of Exchange 5.5]"
    address: http://blogs.technet.com/b/chitpro/archive/2005/10/25/413225.aspx
    revision: "2005-10-25"
    published: "2005-10-25"
    final: true
    retrieved: "2026-11-23"
    confidence: secondary
    note: https://www.itprotoday.com/email-and-calendaring/support-savvy gives the same date.
  - id: glo-lifecycle-dates
    title: Microsoft support lifecycle dates
    author: glo.systems
    address: https://glo.systems/blog/blog-news-1/microsoft-support-lifecycle-dates-391
    revision: undated copy
    published: "2012-04-10"
    retrieved: "2026-12-25"
    confidence: secondary
    note: >-
      The oldest dated list that was found with the end dates for Exchange 2003 and 2007. It was written on the date on which Mainstream
      support for Exchange 2007 ended, and says so.
  - id: css-exchange-health-checker
    title: Health Checker of microsoft/CSS-Exchange, table of end dates
    address: https://github.com/microsoft/CSS-Exchange/tree/f88378b1e7a252e413cb2e579e88411393737c11
    revision: commit f88378b1e7a2
    published: "2022-12-02"
    current_on: "2026-04-02"
    retrieved: "2026-11-23"
    confidence: code
    note: >-
      It has given the same end dates as the life-cycle data for Exchange 2013, 2016 and 2019 since commit 1cadec1dd, and an end date for
      Subscription Edition since commit 6f7a2717d.
  - id: exchange-build-numbers
    title: Exchange Server build numbers and release dates
    address: https://learn.microsoft.com/exchange/new-features/build-numbers-and-release-dates
    pinned: https://github.com/x13-me/OfficeDocs-Exchange/blob/316f63a69349c913f7aeed78041a8009a49a120b/Exchange/ExchangeServer/new-features/build-numbers-and-release-dates.md
    revision: dated 2022-04-27, in a fork of the vendor's repository
    current_on: "2022-04-27"
    retrieved: "2026-12-25"
    confidence: part
    note: It applies on every date, because it was always known which updates had not been released yet.
