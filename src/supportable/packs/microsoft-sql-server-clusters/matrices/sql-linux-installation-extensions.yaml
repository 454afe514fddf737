matrix: sql-linux-installation.extensions
document: sql-linux-installation
section: Servicing policy
words: move from Mainstream to Extended support and are still recognized
unlisted: unknown
unlisted_why: The page refers to distributions in extended support that are still recognised, and does not say which these are.
columns: [nodes.os.extended_support]
rows:
  - {id: nothing-bought, nodes.os.extended_support: none}
