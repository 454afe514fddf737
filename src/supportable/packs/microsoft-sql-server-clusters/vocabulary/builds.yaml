# The release and service pack of a version number: Microsoft, Latest updates and version history for SQL Server (KB 321185),
# 2022-10-15; for 2022 and 2025, endoflife.date, products/mssqlserver.md.
# The first rule that fits wins, so the oldest service pack among the nodes counts.
# `formerly` applies to every rule that sets the same field, so only the first of them has it.

derived:
  - when: {workload.product: sql-server, workload.version: {at_least: "9.0", below: "9.1"}}
    then: {workload.release: sql-server-2005}
    why: the version number identifies the release
    formerly: the version begins with the release
  - when: {workload.product: sql-server, workload.version: {at_least: "10.0", below: "10.1"}}
    then: {workload.release: sql-server-2008}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "10.50", below: "10.51"}}
    then: {workload.release: sql-server-2008-r2}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "11.0", below: "11.1"}}
    then: {workload.release: sql-server-2012}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "12.0", below: "12.1"}}
    then: {workload.release: sql-server-2014}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "13.0", below: "13.1"}}
    then: {workload.release: sql-server-2016}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "14.0", below: "14.1"}}
    then: {workload.release: sql-server-2017}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "15.0", below: "15.1"}}
    then: {workload.release: sql-server-2019}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "16.0", below: "16.1"}}
    then: {workload.release: sql-server-2022}
    why: the version number identifies the release
  - when: {workload.product: sql-server, workload.version: {at_least: "17.0", below: "17.1"}}
    then: {workload.release: sql-server-2025}
    why: the version number identifies the release
  - when: {workload.release: sql-server-2005, workload.version: {at_least: "9.0.1399", below: "9.0.2047"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
    formerly: the build belongs to it
  - when: {workload.release: sql-server-2005, nodes.workload_build: {at_least: "9.0.1399", below: "9.0.2047"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
    formerly: the oldest build of a node belongs to it
  - when: {workload.release: sql-server-2005, workload.version: {at_least: "9.0.2047", below: "9.0.3042"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2005, nodes.workload_build: {at_least: "9.0.2047", below: "9.0.3042"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2005, workload.version: {at_least: "9.0.3042", below: "9.0.4035"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2005, nodes.workload_build: {at_least: "9.0.3042", below: "9.0.4035"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2005, workload.version: {at_least: "9.0.4035", below: "9.0.5000"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
  - when: {workload.release: sql-server-2005, nodes.workload_build: {at_least: "9.0.4035", below: "9.0.5000"}}
    then: {workload.service_pack: 3}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2005, workload.version: {at_least: "9.0.5000", below: "9.1"}}
    then: {workload.service_pack: 4}
    why: the build number determines it
  - when: {workload.release: sql-server-2008, workload.version: {at_least: "10.0.1600", below: "10.0.2531"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
  - when: {workload.release: sql-server-2008, nodes.workload_build: {at_least: "10.0.1600", below: "10.0.2531"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008, workload.version: {at_least: "10.0.2531", below: "10.0.4000"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2008, nodes.workload_build: {at_least: "10.0.2531", below: "10.0.4000"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008, workload.version: {at_least: "10.0.4000", below: "10.0.5500"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2008, nodes.workload_build: {at_least: "10.0.4000", below: "10.0.5500"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008, workload.version: {at_least: "10.0.5500", below: "10.0.6000"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
  - when: {workload.release: sql-server-2008, nodes.workload_build: {at_least: "10.0.5500", below: "10.0.6000"}}
    then: {workload.service_pack: 3}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008, workload.version: {at_least: "10.0.6000", below: "10.1"}}
    then: {workload.service_pack: 4}
    why: the build number determines it
  - when: {workload.release: sql-server-2008-r2, workload.version: {at_least: "10.50.1600", below: "10.50.2500"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
  - when: {workload.release: sql-server-2008-r2, nodes.workload_build: {at_least: "10.50.1600", below: "10.50.2500"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008-r2, workload.version: {at_least: "10.50.2500", below: "10.50.4000"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2008-r2, nodes.workload_build: {at_least: "10.50.2500", below: "10.50.4000"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008-r2, workload.version: {at_least: "10.50.4000", below: "10.50.6000"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2008-r2, nodes.workload_build: {at_least: "10.50.4000", below: "10.50.6000"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2008-r2, workload.version: {at_least: "10.50.6000", below: "10.51"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
  - when: {workload.release: sql-server-2012, workload.version: {at_least: "11.0.2100", below: "11.0.3000"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
  - when: {workload.release: sql-server-2012, nodes.workload_build: {at_least: "11.0.2100", below: "11.0.3000"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2012, workload.version: {at_least: "11.0.3000", below: "11.0.5058"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2012, nodes.workload_build: {at_least: "11.0.3000", below: "11.0.5058"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2012, workload.version: {at_least: "11.0.5058", below: "11.0.6020"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2012, nodes.workload_build: {at_least: "11.0.5058", below: "11.0.6020"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2012, workload.version: {at_least: "11.0.6020", below: "11.0.7001"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
  - when: {workload.release: sql-server-2012, nodes.workload_build: {at_least: "11.0.6020", below: "11.0.7001"}}
    then: {workload.service_pack: 3}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2012, workload.version: {at_least: "11.0.7001", below: "11.1"}}
    then: {workload.service_pack: 4}
    why: the build number determines it
  - when: {workload.release: sql-server-2014, workload.version: {at_least: "12.0.2000", below: "12.0.4100"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
  - when: {workload.release: sql-server-2014, nodes.workload_build: {at_least: "12.0.2000", below: "12.0.4100"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2014, workload.version: {at_least: "12.0.4100", below: "12.0.5000"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2014, nodes.workload_build: {at_least: "12.0.4100", below: "12.0.5000"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2014, workload.version: {at_least: "12.0.5000", below: "12.0.6024"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2014, nodes.workload_build: {at_least: "12.0.5000", below: "12.0.6024"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2014, workload.version: {at_least: "12.0.6024", below: "12.1"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
  - when: {workload.release: sql-server-2016, workload.version: {at_least: "13.0.1", below: "13.0.4001"}}
    then: {workload.service_pack: 0}
    why: the build number determines it
  - when: {workload.release: sql-server-2016, nodes.workload_build: {at_least: "13.0.1", below: "13.0.4001"}}
    then: {workload.service_pack: 0}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2016, workload.version: {at_least: "13.0.4001", below: "13.0.5026"}}
    then: {workload.service_pack: 1}
    why: the build number determines it
  - when: {workload.release: sql-server-2016, nodes.workload_build: {at_least: "13.0.4001", below: "13.0.5026"}}
    then: {workload.service_pack: 1}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2016, workload.version: {at_least: "13.0.5026", below: "13.0.6300"}}
    then: {workload.service_pack: 2}
    why: the build number determines it
  - when: {workload.release: sql-server-2016, nodes.workload_build: {at_least: "13.0.5026", below: "13.0.6300"}}
    then: {workload.service_pack: 2}
    why: the oldest build among the nodes determines it
  - when: {workload.release: sql-server-2016, workload.version: {at_least: "13.0.6300", below: "13.1"}}
    then: {workload.service_pack: 3}
    why: the build number determines it
