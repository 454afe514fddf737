# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: red-hat-openshift-lifecycle
issuer: red-hat
subject: Life cycle of Red Hat OpenShift, based on endoflife.date community data
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: Maintenance Support has not ended.
  - id: eus-alone
    label: past Maintenance Support, with Extended Update Support at most
    level: limited
    why: No fact says whether the hosts have Extended Update Support, or which of its terms.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this date the end of life.

documents:
  - id: endoflife-red-hat-openshift
    title: "Red Hat OpenShift, via endoflife.date"
    author: endoflife.date
    address: https://access.redhat.com/support/policy/updates/openshift
    pinned: https://endoflife.date/red-hat-openshift
    revision: commit a70eca337600
    current_on: "2026-08-22"
    retrieved: "2027-01-01"
    confidence: secondary
    note: >-
      Community-maintained from the vendor's pages; dates can be wrong and can change. OpenShift Virtualization has the numbers of
      OpenShift. The data has only the first term of Extended Update Support, and not for all releases, so those dates are not used.
      Releases before 4.7 are evaluated with its end date.
