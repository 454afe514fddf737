# The dates of each release and update of Exchange. `support` is the end of Extended support.

dates_from: {product: "msexchange", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

values:
  workload.release:
    # The ends are from the life-cycle data, and the release dates from the build numbers.
    - family: exchange-server
      document: [microsoft-lifecycle-data, exchange-build-numbers]
      releases:
        - {id: "2003", row: exchange-2003, out: "2003-09-28", ends: {mainstream: "2009-04-14"}}
        - {id: "2003", row: exchange-2003-original, with: {workload.service_pack: 0}, ends: {support: "2005-05-25"}}
        - {id: "2003", row: exchange-2003-sp1, with: {workload.service_pack: 1}, out: "2004-05-25", ends: {support: "2008-01-08"}}
        - {id: "2003", row: exchange-2003-sp2, with: {workload.service_pack: 2}, out: "2005-10-19", ends: {support: "2014-04-08"}}
        - {id: "2007", row: exchange-2007, out: "2007-03-08", ends: {mainstream: "2012-04-10"}}
        - {id: "2007", row: exchange-2007-original, with: {workload.service_pack: 0}, ends: {support: "2009-01-13"}}
        - {id: "2007", row: exchange-2007-sp1, with: {workload.service_pack: 1}, out: "2007-11-29", ends: {support: "2010-10-12"}}
        - {id: "2007", row: exchange-2007-sp2, with: {workload.service_pack: 2}, out: "2009-08-24", ends: {support: "2011-07-12"}}
        - {id: "2007", row: exchange-2007-sp3, with: {workload.service_pack: 3}, out: "2010-06-07", ends: {support: "2017-04-11"}}
        - {id: "2010", row: exchange-2010, out: "2009-11-09", ends: {mainstream: "2015-01-13"}}
        - {id: "2010", row: exchange-2010-original, with: {workload.service_pack: 0}, ends: {support: "2011-10-11"}}
        - {id: "2010", row: exchange-2010-sp1, with: {workload.service_pack: 1}, out: "2010-08-23", ends: {support: "2013-01-08"}}
        - {id: "2010", row: exchange-2010-sp2, with: {workload.service_pack: 2}, out: "2011-11-28", ends: {support: "2014-04-08"}}
        - {id: "2010", row: exchange-2010-sp3, with: {workload.service_pack: 3}, out: "2013-02-12", ends: {support: "2020-10-13"}}
        - {id: "2013", row: exchange-2013, out: "2012-12-03", ends: {mainstream: "2018-04-10"}}
        - {id: "2013", row: exchange-2013-original, with: {workload.service_pack: 0, workload.cumulative_update: {at_most: 3}},
           ends: {support: "2015-04-14"}}
        - {id: "2013", row: exchange-2013-sp1, with: {workload.service_pack: {at_least: 1}}, ends: {support: "2023-04-11"}}
        - {id: "2013", row: exchange-2013-cu4-or-later, with: {workload.cumulative_update: {at_least: 4}}, ends: {support: "2023-04-11"}}
        - {id: "2013", row: "2013-cu1", with: {workload.cumulative_update: 1}, out: "2013-04-02"}
        - {id: "2013", row: "2013-cu2", with: {workload.cumulative_update: 2}, out: "2013-07-09"}
        - {id: "2013", row: "2013-cu3", with: {workload.cumulative_update: 3}, out: "2013-11-25"}
        - {id: "2013", row: "2013-cu4", with: {workload.cumulative_update: 4}, out: "2014-02-25"}
        - {id: "2013", row: "2013-sp1", with: {workload.service_pack: 1}, out: "2014-02-25"}
        - {id: "2013", row: "2013-cu5", with: {workload.cumulative_update: 5}, out: "2014-05-27"}
        - {id: "2013", row: "2013-cu6", with: {workload.cumulative_update: 6}, out: "2014-08-26"}
        - {id: "2013", row: "2013-cu7", with: {workload.cumulative_update: 7}, out: "2014-12-09"}
        - {id: "2013", row: "2013-cu8", with: {workload.cumulative_update: 8}, out: "2015-03-17"}
        - {id: "2013", row: "2013-cu9", with: {workload.cumulative_update: 9}, out: "2015-06-17"}
        - {id: "2013", row: "2013-cu10", with: {workload.cumulative_update: 10}, out: "2015-09-15"}
        - {id: "2013", row: "2013-cu11", with: {workload.cumulative_update: 11}, out: "2015-12-15"}
        - {id: "2013", row: "2013-cu12", with: {workload.cumulative_update: 12}, out: "2016-03-15"}
        - {id: "2013", row: "2013-cu13", with: {workload.cumulative_update: 13}, out: "2016-06-21"}
        - {id: "2013", row: "2013-cu14", with: {workload.cumulative_update: 14}, out: "2016-09-20"}
        - {id: "2013", row: "2013-cu15", with: {workload.cumulative_update: 15}, out: "2016-12-13"}
        - {id: "2013", row: "2013-cu16", with: {workload.cumulative_update: 16}, out: "2017-03-21"}
        - {id: "2013", row: "2013-cu17", with: {workload.cumulative_update: 17}, out: "2017-06-27"}
        - {id: "2013", row: "2013-cu18", with: {workload.cumulative_update: 18}, out: "2017-09-19"}
        - {id: "2013", row: "2013-cu19", with: {workload.cumulative_update: 19}, out: "2017-12-19"}
        - {id: "2013", row: "2013-cu20", with: {workload.cumulative_update: 20}, out: "2018-03-20"}
        - {id: "2013", row: "2013-cu21", with: {workload.cumulative_update: 21}, out: "2018-06-19"}
        - {id: "2013", row: "2013-cu22", with: {workload.cumulative_update: 22}, out: "2019-02-12"}
        - {id: "2013", row: "2013-cu23", with: {workload.cumulative_update: 23}, out: "2019-06-18"}
        - {id: "2016", row: exchange-2016, out: "2015-10-01", ends: {support: "2025-10-14", mainstream: "2020-10-13"}}
        - {id: "2016", row: "2016-cu1", with: {workload.cumulative_update: 1}, out: "2016-03-15"}
        - {id: "2016", row: "2016-cu2", with: {workload.cumulative_update: 2}, out: "2016-06-21"}
        - {id: "2016", row: "2016-cu3", with: {workload.cumulative_update: 3}, out: "2016-09-20"}
        - {id: "2016", row: "2016-cu4", with: {workload.cumulative_update: 4}, out: "2016-12-13"}
        - {id: "2016", row: "2016-cu5", with: {workload.cumulative_update: 5}, out: "2017-03-21"}
        - {id: "2016", row: "2016-cu6", with: {workload.cumulative_update: 6}, out: "2017-06-27"}
        - {id: "2016", row: "2016-cu7", with: {workload.cumulative_update: 7}, out: "2017-09-19"}
        - {id: "2016", row: "2016-cu8", with: {workload.cumulative_update: 8}, out: "2017-12-19"}
        - {id: "2016", row: "2016-cu9", with: {workload.cumulative_update: 9}, out: "2018-03-20"}
        - {id: "2016", row: "2016-cu10", with: {workload.cumulative_update: 10}, out: "2018-06-19"}
        - {id: "2016", row: "2016-cu11", with: {workload.cumulative_update: 11}, out: "2018-10-16"}
        - {id: "2016", row: "2016-cu12", with: {workload.cumulative_update: 12}, out: "2019-02-12"}
        - {id: "2016", row: "2016-cu13", with: {workload.cumulative_update: 13}, out: "2019-06-18"}
        - {id: "2016", row: "2016-cu14", with: {workload.cumulative_update: 14}, out: "2019-09-17"}
        - {id: "2016", row: "2016-cu15", with: {workload.cumulative_update: 15}, out: "2019-12-17"}
        - {id: "2016", row: "2016-cu16", with: {workload.cumulative_update: 16}, out: "2020-03-17"}
        - {id: "2016", row: "2016-cu17", with: {workload.cumulative_update: 17}, out: "2020-06-16"}
        - {id: "2016", row: "2016-cu18", with: {workload.cumulative_update: 18}, out: "2020-09-15"}
        - {id: "2016", row: "2016-cu19", with: {workload.cumulative_update: 19}, out: "2020-12-15"}
        - {id: "2016", row: "2016-cu20", with: {workload.cumulative_update: 20}, out: "2021-03-16"}
        - {id: "2016", row: "2016-cu21", with: {workload.cumulative_update: 21}, out: "2021-06-29"}
        - {id: "2016", row: "2016-cu22", with: {workload.cumulative_update: 22}, out: "2021-09-28"}
        - {id: "2016", row: "2016-cu23", with: {workload.cumulative_update: 23}, out: "2022-04-20"}
        - {id: "2019", row: exchange-2019, out: "2018-10-22", ends: {support: "2025-10-14", mainstream: "2024-01-09"}}
        - {id: "2019", row: "2019-cu1", with: {workload.cumulative_update: 1}, out: "2019-02-12"}
        - {id: "2019", row: "2019-cu2", with: {workload.cumulative_update: 2}, out: "2019-06-18"}
        - {id: "2019", row: "2019-cu3", with: {workload.cumulative_update: 3}, out: "2019-09-17"}
        - {id: "2019", row: "2019-cu4", with: {workload.cumulative_update: 4}, out: "2019-12-17"}
        - {id: "2019", row: "2019-cu5", with: {workload.cumulative_update: 5}, out: "2020-03-17"}
        - {id: "2019", row: "2019-cu6", with: {workload.cumulative_update: 6}, out: "2020-06-16"}
        - {id: "2019", row: "2019-cu7", with: {workload.cumulative_update: 7}, out: "2020-09-15"}
        - {id: "2019", row: "2019-cu8", with: {workload.cumulative_update: 8}, out: "2020-12-15"}
        - {id: "2019", row: "2019-cu9", with: {workload.cumulative_update: 9}, out: "2021-03-16"}
        - {id: "2019", row: "2019-cu10", with: {workload.cumulative_update: 10}, out: "2021-06-29"}
        - {id: "2019", row: "2019-cu11", with: {workload.cumulative_update: 11}, out: "2021-09-28"}
        - {id: "2019", row: "2019-cu12", with: {workload.cumulative_update: 12}, out: "2022-04-20"}
        - {id: "2019", row: "2019-cu13", with: {workload.cumulative_update: 13}, out: "2023-05-03"}
        - {id: "2019", row: "2019-cu14", with: {workload.cumulative_update: 14}, out: "2024-02-13"}
        - {id: "2019", row: "2019-cu15", with: {workload.cumulative_update: 15}, out: "2025-02-10"}
    - family: exchange-server
      document: endoflife-msexchange
      releases:
        - {id: "5.5", row: exchange-5.5, ends: {support: "2006-01-10"}}
        - {id: "2000", row: exchange-2000, out: "2000-11-29", ends: {support: "2011-01-11"}}
        - {id: subscription-edition, row: exchange-subscription-edition, out: "2025-07-01", ends: {support: none}}
