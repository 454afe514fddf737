synonyms:
  SLES for SAP: [SLES4SAP]
