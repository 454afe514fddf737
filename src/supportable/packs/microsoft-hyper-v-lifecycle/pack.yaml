pack: microsoft-hyper-v-lifecycle
issuer: microsoft
subject: The life cycle of the Hyper-V hosts under virtual machines
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: currently supported under the Lifecycle Policy
    level: full
    why: The Fixed Policy FAQ calls a product within its dates currently supported.
  - id: paid-updates-alone
    label: past the end of support, with Extended Security Updates at most
    level: limited
    basis: requirement
    why: No fact says whether these updates were bought for the hosts.
  - id: support-ended
    label: end of support
    level: unsupported
    why: Neither support nor paid updates remain.

documents:
  - id: hyper-v-hosts
    title: Microsoft Lifecycle, Windows Server
    address: https://learn.microsoft.com/lifecycle/products/
    pinned: https://github.com/MicrosoftDocs/lifecycle-data-pr.zh-tw/tree/53d8122567385de712198d2aa25da517e26f1fc9
    revision: files dated 2020-07-28 to 2021-11-03
    published: "2020-08-13"
    current_on: "2021-11-03"
    retrieved: "2026-11-25"
    confidence: full
    note: The rules refer to the dates of Windows Server in the pack microsoft-lifecycle, and are updated with them.
