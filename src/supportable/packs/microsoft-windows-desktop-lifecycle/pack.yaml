# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "microsoft-windows-desktop-lifecycle"
issuer: microsoft
subject: "Life cycle of Windows XP to 8.1, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      The data gives this date as the end of all support except paid extensions.

documents:
  - id: endoflife-windows
    title: "Windows XP to 8.1, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/lifecycle/products/?terms=Windows"
    pinned: https://endoflife.date/windows
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2019-05-30"
    retrieved: "2027-01-03"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. The dates are those of the last service pack. Each end date counts as known from the oldest commit that has it. Left out: 11-26h1-e, 11-26h1-w, 11-25h2-e, 11-25h2-w, 11-24h2-iot-lts, 11-24h2-e-lts, 11-24h2-e, 11-24h2-w, 11-23h2-e, 11-23h2-w, 10-22h2, 11-22h2-e, 11-22h2-w, 10-21h2-iot-lts, 10-21h2-e-lts, 10-21h2-e, 10-21h2-w, 11-21h2-e, 11-21h2-w, 10-21h1, 10-20h2-e, 10-20h2-w, 10-2004, 10-1909-e, 10-1909-w, 10-1903, 10-1809-e-lts, 10-1809-e, 10-1809-w, 10-1803-e, 10-1803-w, 10-1709-e, 10-1709-w, 10-1703-e, 10-1703-w, 10-1607-e-lts, 10-1607-e, 10-1607-w, 10-1511, 10-1507-e-lts, 10-1507, 10-1507-iot."
