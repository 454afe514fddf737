# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "suse-sle-lifecycle"
issuer: suse
subject: "Life cycle of SUSE Linux Enterprise Server, by the community data of endoflife.date"
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The data names a day until which the release is supported, or none, and that day has not passed.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      The data calls this day the end of all support that is not paid for in addition.

documents:
  - id: endoflife-sles
    title: "endoflife.date, SUSE Linux Enterprise Server"
    address: https://endoflife.date/sles
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-07-18"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Kept by a community from the issuer's pages; a day can be wrong, and can change. What is bought in addition does not count. SLES for SAP Applications includes three more years for each service pack but the last of its line (SUSE/doc-slesforsap, xml/s4s_about.xml, commit 9e08cd2fadd2): there the addition counts as bought. Each end counts as known from the oldest commit that has it. Left out: 10.4, 10.3, 10.2, 10.1, 10.0."
