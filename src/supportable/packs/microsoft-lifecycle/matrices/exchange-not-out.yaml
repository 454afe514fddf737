# Each release and update of Exchange, until the day before it came out. The dates after April 2022 are those of the issuer's Health
# Checker; CU1 of Subscription Edition was still awaited on 2026-08-14 (the team's post "Where is Exchange SE CU1 anyway?"), and the
# security update of 2026-11-10 is for the original release alone. CU2 is planned for the first half of 2027 (the team's post on upgrading,
# changed in May 2026). SP2 of Exchange 2010 is dated 2011-12-04 there; the life-cycle data begins it on 2011-11-28, and the earlier date
# counts.
matrix: exchange-build-numbers.not-out
document: exchange-build-numbers
section: tables by release
words: "[each build with its release date]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release, workload.service_pack, workload.cumulative_update]
rows:
  - {id: 2003-rtm, workload.release: "2003", until: "2003-09-27"}
  - {id: 2003-sp1, workload.release: "2003", workload.service_pack: 1, until: "2004-05-24"}
  - {id: 2003-sp2, workload.release: "2003", workload.service_pack: 2, until: "2005-10-18"}
  - {id: 2007-rtm, workload.release: "2007", until: "2007-03-07"}
  - {id: 2007-sp1, workload.release: "2007", workload.service_pack: 1, until: "2007-11-28"}
  - {id: 2007-sp2, workload.release: "2007", workload.service_pack: 2, until: "2009-08-23"}
  - {id: 2007-sp3, workload.release: "2007", workload.service_pack: 3, until: "2010-06-06"}
  - {id: 2010-rtm, workload.release: "2010", until: "2009-11-08"}
  - {id: 2010-sp1, workload.release: "2010", workload.service_pack: 1, until: "2010-08-22"}
  - {id: 2010-sp2, workload.release: "2010", workload.service_pack: 2, until: "2011-11-27"}
  - {id: 2010-sp3, workload.release: "2010", workload.service_pack: 3, until: "2013-02-11"}
  - {id: 2013-rtm, workload.release: "2013", until: "2012-12-02"}
  - {id: 2013-cu1, workload.release: "2013", workload.cumulative_update: 1, until: "2013-04-01"}
  - {id: 2013-cu2, workload.release: "2013", workload.cumulative_update: 2, until: "2013-07-08"}
  - {id: 2013-cu3, workload.release: "2013", workload.cumulative_update: 3, until: "2013-11-24"}
  - {id: 2013-cu4, workload.release: "2013", workload.cumulative_update: 4, until: "2014-02-24"}
  - {id: 2013-sp1, workload.release: "2013", workload.service_pack: 1, until: "2014-02-24"}
  - {id: 2013-cu5, workload.release: "2013", workload.cumulative_update: 5, until: "2014-05-26"}
  - {id: 2013-cu6, workload.release: "2013", workload.cumulative_update: 6, until: "2014-08-25"}
  - {id: 2013-cu7, workload.release: "2013", workload.cumulative_update: 7, until: "2014-12-08"}
  - {id: 2013-cu8, workload.release: "2013", workload.cumulative_update: 8, until: "2015-03-16"}
  - {id: 2013-cu9, workload.release: "2013", workload.cumulative_update: 9, until: "2015-06-16"}
  - {id: 2013-cu10, workload.release: "2013", workload.cumulative_update: 10, until: "2015-09-14"}
  - {id: 2013-cu11, workload.release: "2013", workload.cumulative_update: 11, until: "2015-12-14"}
  - {id: 2013-cu12, workload.release: "2013", workload.cumulative_update: 12, until: "2016-03-14"}
  - {id: 2013-cu13, workload.release: "2013", workload.cumulative_update: 13, until: "2016-06-20"}
  - {id: 2013-cu14, workload.release: "2013", workload.cumulative_update: 14, until: "2016-09-19"}
  - {id: 2013-cu15, workload.release: "2013", workload.cumulative_update: 15, until: "2016-12-12"}
  - {id: 2013-cu16, workload.release: "2013", workload.cumulative_update: 16, until: "2017-03-20"}
  - {id: 2013-cu17, workload.release: "2013", workload.cumulative_update: 17, until: "2017-06-26"}
  - {id: 2013-cu18, workload.release: "2013", workload.cumulative_update: 18, until: "2017-09-18"}
  - {id: 2013-cu19, workload.release: "2013", workload.cumulative_update: 19, until: "2017-12-18"}
  - {id: 2013-cu20, workload.release: "2013", workload.cumulative_update: 20, until: "2018-03-19"}
  - {id: 2013-cu21, workload.release: "2013", workload.cumulative_update: 21, until: "2018-06-18"}
  - {id: 2013-cu22, workload.release: "2013", workload.cumulative_update: 22, until: "2019-02-11"}
  - {id: 2013-cu23, workload.release: "2013", workload.cumulative_update: 23, until: "2019-06-17"}
  - {id: 2016-rtm, workload.release: "2016", until: "2015-09-30"}
  - {id: 2016-cu1, workload.release: "2016", workload.cumulative_update: 1, until: "2016-03-14"}
  - {id: 2016-cu2, workload.release: "2016", workload.cumulative_update: 2, until: "2016-06-20"}
  - {id: 2016-cu3, workload.release: "2016", workload.cumulative_update: 3, until: "2016-09-19"}
  - {id: 2016-cu4, workload.release: "2016", workload.cumulative_update: 4, until: "2016-12-12"}
  - {id: 2016-cu5, workload.release: "2016", workload.cumulative_update: 5, until: "2017-03-20"}
  - {id: 2016-cu6, workload.release: "2016", workload.cumulative_update: 6, until: "2017-06-26"}
  - {id: 2016-cu7, workload.release: "2016", workload.cumulative_update: 7, until: "2017-09-18"}
  - {id: 2016-cu8, workload.release: "2016", workload.cumulative_update: 8, until: "2017-12-18"}
  - {id: 2016-cu9, workload.release: "2016", workload.cumulative_update: 9, until: "2018-03-19"}
  - {id: 2016-cu10, workload.release: "2016", workload.cumulative_update: 10, until: "2018-06-18"}
  - {id: 2016-cu11, workload.release: "2016", workload.cumulative_update: 11, until: "2018-10-15"}
  - {id: 2016-cu12, workload.release: "2016", workload.cumulative_update: 12, until: "2019-02-11"}
  - {id: 2016-cu13, workload.release: "2016", workload.cumulative_update: 13, until: "2019-06-17"}
  - {id: 2016-cu14, workload.release: "2016", workload.cumulative_update: 14, until: "2019-09-16"}
  - {id: 2016-cu15, workload.release: "2016", workload.cumulative_update: 15, until: "2019-12-16"}
  - {id: 2016-cu16, workload.release: "2016", workload.cumulative_update: 16, until: "2020-03-16"}
  - {id: 2016-cu17, workload.release: "2016", workload.cumulative_update: 17, until: "2020-06-15"}
  - {id: 2016-cu18, workload.release: "2016", workload.cumulative_update: 18, until: "2020-09-14"}
  - {id: 2016-cu19, workload.release: "2016", workload.cumulative_update: 19, until: "2020-12-14"}
  - {id: 2016-cu20, workload.release: "2016", workload.cumulative_update: 20, until: "2021-03-15"}
  - {id: 2016-cu21, workload.release: "2016", workload.cumulative_update: 21, until: "2021-06-28"}
  - {id: 2016-cu22, workload.release: "2016", workload.cumulative_update: 22, until: "2021-09-27"}
  - {id: 2016-cu23, workload.release: "2016", workload.cumulative_update: 23, until: "2022-04-19"}
  - {id: 2019-rtm, workload.release: "2019", until: "2018-10-21"}
  - {id: 2019-cu1, workload.release: "2019", workload.cumulative_update: 1, until: "2019-02-11"}
  - {id: 2019-cu2, workload.release: "2019", workload.cumulative_update: 2, until: "2019-06-17"}
  - {id: 2019-cu3, workload.release: "2019", workload.cumulative_update: 3, until: "2019-09-16"}
  - {id: 2019-cu4, workload.release: "2019", workload.cumulative_update: 4, until: "2019-12-16"}
  - {id: 2019-cu5, workload.release: "2019", workload.cumulative_update: 5, until: "2020-03-16"}
  - {id: 2019-cu6, workload.release: "2019", workload.cumulative_update: 6, until: "2020-06-15"}
  - {id: 2019-cu7, workload.release: "2019", workload.cumulative_update: 7, until: "2020-09-14"}
  - {id: 2019-cu8, workload.release: "2019", workload.cumulative_update: 8, until: "2020-12-14"}
  - {id: 2019-cu9, workload.release: "2019", workload.cumulative_update: 9, until: "2021-03-15"}
  - {id: 2019-cu10, workload.release: "2019", workload.cumulative_update: 10, until: "2021-06-28"}
  - {id: 2019-cu11, workload.release: "2019", workload.cumulative_update: 11, until: "2021-09-27"}
  - {id: 2019-cu12, workload.release: "2019", workload.cumulative_update: 12, until: "2022-04-19"}
  - {id: 2019-cu13, workload.release: "2019", workload.cumulative_update: 13, until: "2023-05-02"}
  - {id: 2019-cu14, workload.release: "2019", workload.cumulative_update: 14, until: "2024-02-12"}
  - {id: 2019-cu15, workload.release: "2019", workload.cumulative_update: 15, until: "2025-02-09"}
  - {id: subscription-edition, workload.release: subscription-edition, until: "2025-06-30"}
  - {id: subscription-edition-updates, workload.release: subscription-edition, workload.cumulative_update: {at_least: 1}, from: "2025-07-01", until: "2026-11-10"}
  - {id: subscription-edition-cu2, workload.release: subscription-edition, workload.cumulative_update: {at_least: 2}, from: "2026-11-11", until: "2026-12-31"}
  # It was not announced before its release.
  - {id: subscription-edition-unpublished, workload.release: subscription-edition, from: "2025-07-01", withdrawn: "2025-07-01"}
