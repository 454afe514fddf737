# The article says for each kind of third-party replication who supports what; the copy ends before that. Exchange's own replication is not its subject.
matrix: kb895847.mechanisms
document: KB895847
section: Introduction
words: when Exchange is used together with a third-party replication mechanism
unlisted: unknown
unlisted_why: The sentences for Exchange 2007 and 2010 come after the part that was read; consult the article itself.
columns: [replication.mechanism]
rows:
  - {id: native, replication.mechanism: [continuous-replication]}
  - {id: no-replication, replication.mechanism: none}
