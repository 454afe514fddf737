matrix: cluster-rolling-upgrade.levels
document: cluster-rolling-upgrade
section: Step 5
words: you can't add nodes running earlier versions of Windows Server
unlisted: unknown
unlisted_why: The page ends every step with the new level, and does not mention a level that is two releases behind.
columns: [nodes.os.release, cluster.functional_level]
rows:
  - {id: level-2012-r2, nodes.os.release: [windows-server-2012-r2, windows-server-2016], cluster.functional_level: windows-server-2012-r2}
  - {id: level-2016, nodes.os.release: [windows-server-2016, windows-server-2019], cluster.functional_level: windows-server-2016}
  - {id: level-2019, nodes.os.release: [windows-server-2019, windows-server-2022], cluster.functional_level: windows-server-2019}
  # No release is two ahead of these levels; the older ones are ruled out below.
  - {id: level-2022-and-2025, cluster.functional_level: [windows-server-2022, windows-server-2025]}
  - {id: 2012-r2-shut-out, nodes.os.release: windows-server-2012-r2, cluster.functional_level: [windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025], listed: false}
  - {id: 2016-shut-out, nodes.os.release: windows-server-2016, cluster.functional_level: [windows-server-2019, windows-server-2022, windows-server-2025], listed: false}
  - {id: 2019-shut-out, nodes.os.release: windows-server-2019, cluster.functional_level: [windows-server-2022, windows-server-2025], listed: false}
  - {id: 2022-shut-out, nodes.os.release: windows-server-2022, cluster.functional_level: [windows-server-2025], listed: false}
