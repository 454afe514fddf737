parts:
  - of: lifekeeper-upgrade.same-version
    example: {cluster: {service: lifekeeper}}
    rules:
      - uses: different-lifekeeper-versions
        caps: not-certified
        failed: The nodes run different versions of LifeKeeper.
        fix: Install one version on all of them.
