document: lifekeeper-upgrade-10

applies: {cluster.service: lifekeeper}

clauses:
  - id: lifekeeper-upgrade-10.two-versions-back
    kind: statement
    says: LifeKeeper 9.8.0 and later can be upgraded in place to 10.0; an older version is upgraded in steps, or reinstalled.
    section: Upgrading LifeKeeper
    words: from up to two versions back
    stance: process
    asked:
      - Can I upgrade LifeKeeper 9.5 directly to 10?
      - SIOS LifeKeeper upgrade path
