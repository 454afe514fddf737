matrix: article-27136.releases
document: article-27136
section: Environment
words: Red Hat Enterprise Linux (RHEL) 5, 6, and 7
unlisted: unknown
unlisted_why: The article mentions no later release, and no policy on stretched clusters was found for later releases.
columns: [nodes.os.release, cluster.architecture_reviewed]
rows:
  - {id: named, nodes.os.release: [rhel-6, rhel-7]}
  - {id: not-reviewed, nodes.os.release: [rhel-6, rhel-7], cluster.architecture_reviewed: false, listed: false}
