# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "suse-sle-lifecycle"
issuer: suse
subject: "Life cycle of SUSE Linux Enterprise Server, based on endoflife.date community data"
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
  - id: endoflife-sles
    title: "SUSE Linux Enterprise Server, via endoflife.date"
    author: endoflife.date
    address: "https://www.suse.com/lifecycle"
    pinned: https://endoflife.date/sles
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-07-18"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. SLES for SAP Applications includes three more years for each service pack but the last of its line (SUSE/doc-slesforsap, xml/s4s_about.xml, commit 9e08cd2fadd2): there the extension counts as bought. Each end date counts as known from the oldest commit that has it. Left out: 10.4, 10.3, 10.2, 10.1, 10.0."
