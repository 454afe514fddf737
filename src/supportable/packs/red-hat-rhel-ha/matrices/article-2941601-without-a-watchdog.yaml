# The releases on which SBD may run without a watchdog.
matrix: article-2941601.without-a-watchdog
document: article-2941601
section: Is the cluster compatible with sbd
words: A suitable watchdog timer device must be available
unlisted: unknown
unlisted_why: The copy that was read covers RHEL 6 to 9; look up later releases in the article.
columns: [nodes.os.release]
rows:
  - {id: rhel-6-to-9, nodes.os.release: [rhel-6, rhel-7, rhel-8, rhel-9], listed: false}
