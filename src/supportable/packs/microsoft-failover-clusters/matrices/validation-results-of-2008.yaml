# "All tests must pass with either of the following indicators": the copies that were read have lost the two indicators.
matrix: failover-clusters-of-2008.validation-results
document: failover-clusters-of-2008
section: Changes for Windows Server 2008 or Windows Server 2008 R2
words: All tests must pass with either of the following indicators
unlisted: unknown
unlisted_why: A pass and one other result count as valid; the copies do not show which, so a cancelled test is undecided.
columns: [cluster.validation]
rows:
  - {id: passed, cluster.validation: [passed, passed-with-warnings]}
  - {id: not-passed, cluster.validation: [failed, none], listed: false}
