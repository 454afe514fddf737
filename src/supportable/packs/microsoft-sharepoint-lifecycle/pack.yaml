# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "microsoft-sharepoint-lifecycle"
issuer: microsoft
subject: "Life cycle of SharePoint, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05.1"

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
  - id: endoflife-sharepoint
    title: "SharePoint, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/lifecycle/products/?terms=SharePoint%20Server"
    pinned: https://endoflife.date/sharepoint
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2022-03-20"
    retrieved: "2027-01-03"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Up to 2013, the dates are those of the last service pack. Each end date counts as known from the oldest commit that has it."
