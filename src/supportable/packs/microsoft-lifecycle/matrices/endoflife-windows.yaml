# The releases of Windows that Microsoft's life-cycle data does not include. Until the pull request 10519 of endoflife-date/endoflife.date
# (2026-07-20) the end of Windows Server 2025 was the one projected before it was released (commits 446ac0edb56d and 027c7cc89d51). A row
# without an end date covers the period before one was published; without it, the release would count as out of support.
matrix: endoflife-windows-server.releases
document: endoflife-windows-server
section: releases
words: "[each release with the day on which its support ends]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [nodes.os.release]
rows:
  - {id: windows-2000, nodes.os.release: windows-2000, until: "2010-07-13"}
  - {id: windows-server-2025-without-end, nodes.os.release: windows-server-2025, withdrawn: "2024-11-01"}
  - {id: windows-server-2025-projected, nodes.os.release: windows-server-2025, until: "2034-10-10", published: "2024-11-01", withdrawn: "2026-07-20"}
  - {id: windows-server-2025, nodes.os.release: windows-server-2025, until: "2034-11-14", published: "2026-07-20"}
