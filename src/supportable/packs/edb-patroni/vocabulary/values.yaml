issuer: {name: EDB, full_name: EnterpriseDB}

synonyms:
  EDB: [EnterpriseDB]
