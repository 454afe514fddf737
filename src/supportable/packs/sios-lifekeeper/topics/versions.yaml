parts:
  - of: lifekeeper-upgrade.same-version
    rules:
      - uses: different-lifekeeper-versions
        caps: not-certified
        failed: The nodes run different versions of LifeKeeper.
        fix: Install one version on all of them.
