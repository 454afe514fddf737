issuer: {name: SIOS}

values:
  cluster.service:
    - id: lifekeeper
      name: SIOS LifeKeeper
      aliases: [LifeKeeper, SIOS, SIOS Protection Suite, SteelEye LifeKeeper, SteelEye, LifeKeeper External Interfaces,
        SIOS LifeKeeper for Linux, SIOS LifeKeeper for Windows]

synonyms:
  DataKeeper: [Data Keeper]
