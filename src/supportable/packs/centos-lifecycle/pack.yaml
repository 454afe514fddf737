# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "centos-lifecycle"
issuer: centos
subject: "Life cycle of CentOS Linux, CentOS Stream, based on endoflife.date community data"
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

release_pages:
  "centos-stream-8": https://blog.centos.org/2023/04/end-dates-are-coming-for-centos-stream-8-and-centos-linux-7/
  "centos-stream-10": https://www.centos.org/centos10/

documents:
  - id: endoflife-centos
    title: "CentOS Linux, via endoflife.date"
    author: endoflife.date
    address: "https://wiki.centos.org/About(2f)Product.html"
    pinned: https://endoflife.date/centos
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2019-05-30"
    retrieved: "2026-12-26"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it."
  - id: endoflife-centos-stream
    title: "CentOS Stream, via endoflife.date"
    author: endoflife.date
    address: "https://centos.org/stream9/"
    pinned: https://endoflife.date/centos-stream
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2023-05-10"
    retrieved: "2026-12-26"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it."
