document: lifekeeper-schedule

applies: {cluster.service: lifekeeper, cluster.version: {at_least: "10"}}

clauses:
  - id: lifekeeper-schedule.phases
    kind: statement
    says: >-
      According to the support schedule for version 10, a minor version of LifeKeeper has three years of full support, three of maintenance
      support and four of extended support; after the first three years, support is based on existing knowledge.
    section: Product Support Schedule
    words: 3 years from release date
    asked:
      - LifeKeeper end of support date
      - How long does SIOS support a LifeKeeper version?
      - What is the SIOS product lifecycle?
