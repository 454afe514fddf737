# The releases on which heuristics of the quorum device are known to be a Technology Preview.
matrix: node-2823861.heuristics
document: node-2823861
section: Policies, Quorum device heuristics
words: Heuristics functionality is provided as a Technology Preview
unlisted: unknown
unlisted_why: The copy that covers RHEL 9 ends before the section on heuristics; look up later releases in the document.
columns: [nodes.os.release]
rows:
  - {id: rhel-7-and-8, nodes.os.release: [rhel-7, rhel-8], listed: false}
