# The releases on which two nodes may use SBD without a disk and without a third vote.
matrix: article-2941601.without-a-tie-breaker
document: article-2941601
section: Is the cluster compatible with sbd
words: watchdog fencing does not make sense
unlisted: unknown
unlisted_why: The copy that was read says this about RHEL 7 to 9; look up later releases in the article.
columns: [nodes.os.release]
rows:
  - {id: rhel-7-to-9, nodes.os.release: [rhel-7, rhel-8, rhel-9], listed: false}
