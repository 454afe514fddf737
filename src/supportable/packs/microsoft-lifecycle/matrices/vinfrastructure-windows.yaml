# The release of Windows that neither Microsoft's life-cycle data nor endoflife.date holds.
matrix: vinfrastructure-windows-lifecycle.releases
document: vinfrastructure-windows-lifecycle
section: table, column Extended End Date
words: "[each release with the day on which its support ends]"
unlisted: fails
unlisted_why: The table is used only for this release.
columns: [nodes.os.release]
rows:
  - {id: windows-nt-4.0, nodes.os.release: windows-nt-4.0, until: "2004-12-31"}
