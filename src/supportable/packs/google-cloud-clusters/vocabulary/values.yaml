issuer: {name: Google}

values:
  nodes.cloud:
    - id: google-cloud
      name: Google Cloud
      aliases: [GCP, GCE, Google Cloud Platform, Google Compute Engine, Compute Engine, Google, Google Cloud Compute Engine]
      implies: {nodes.virtual: true}

synonyms:
  Google Cloud: [GCP]
  Compute Engine: [GCE]
