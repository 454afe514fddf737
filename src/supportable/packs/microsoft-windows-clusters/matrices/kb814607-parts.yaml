# The article has a rule for each kind of third-party part; the copy ends before that the first. Without such a part there is nothing to look up.
matrix: kb814607.parts
document: KB814607
section: Summary
words: this article discusses the following software types
unlisted: unknown
unlisted_why: The rules come after the part that was read; consult the article itself.
columns: [nodes.third_party_cluster_parts]
rows:
  - {id: none-installed, nodes.third_party_cluster_parts: false}
