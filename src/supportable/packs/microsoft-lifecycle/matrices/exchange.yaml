# The end of Extended support for each release of Exchange, by service pack. Exchange 2013 is known by its updates: the vendor's Health
# Checker dates CU4 2014-02-25, the day on which the file has Service Pack 1. From 2016 on there are no service packs.
matrix: microsoft-lifecycle-data.exchange
document: microsoft-lifecycle-data
section: releases of each product
words: "[each service pack with the day on which its support ends]"
unlisted: fails
unlisted_why: Support requires a supported service pack (fixed-policy-faq), and the files list each service pack with its end date.
columns: [workload.release, workload.service_pack, workload.cumulative_update]
rows:
  - {id: exchange-2003-original, workload.release: "2003", workload.service_pack: 0, until: "2005-05-25"}
  - {id: exchange-2003-sp1, workload.release: "2003", workload.service_pack: 1, until: "2008-01-08"}
  - {id: exchange-2003-sp2, workload.release: "2003", workload.service_pack: 2, until: "2014-04-08"}
  - {id: exchange-2007-original, workload.release: "2007", workload.service_pack: 0, until: "2009-01-13"}
  - {id: exchange-2007-sp1, workload.release: "2007", workload.service_pack: 1, until: "2010-10-12"}
  - {id: exchange-2007-sp2, workload.release: "2007", workload.service_pack: 2, until: "2011-07-12"}
  - {id: exchange-2007-sp3, workload.release: "2007", workload.service_pack: 3, until: "2017-04-11"}
  - {id: exchange-2010-original, workload.release: "2010", workload.service_pack: 0, until: "2011-10-11"}
  - {id: exchange-2010-sp1, workload.release: "2010", workload.service_pack: 1, until: "2013-01-08"}
  - {id: exchange-2010-sp2, workload.release: "2010", workload.service_pack: 2, until: "2014-04-08"}
  - {id: exchange-2010-sp3, workload.release: "2010", workload.service_pack: 3, until: "2020-10-13"}
  - {id: exchange-2013-original, workload.release: "2013", workload.service_pack: 0, workload.cumulative_update: {at_most: 3}, until: "2015-04-14"}
  - {id: exchange-2013-sp1, workload.release: "2013", workload.service_pack: {at_least: 1}, until: "2023-04-11"}
  - {id: exchange-2013-cu4-or-later, workload.release: "2013", workload.cumulative_update: {at_least: 4}, until: "2023-04-11"}
  - {id: exchange-2016, workload.release: "2016", until: "2025-10-14"}
  - {id: exchange-2019, workload.release: "2019", until: "2025-10-14"}
