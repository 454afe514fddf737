issuer: {name: HPE, full_name: Hewlett Packard Enterprise}

values:
  cluster.service:
    - id: serviceguard
      name: HPE Serviceguard
      aliases: [HP Serviceguard, Serviceguard, MC/Serviceguard, MC Serviceguard, Serviceguard for Linux, HPE Serviceguard for Linux, SGLX,
        HP MC/Serviceguard, Service Guard]

synonyms:
  Serviceguard: [Service Guard, SGLX]
