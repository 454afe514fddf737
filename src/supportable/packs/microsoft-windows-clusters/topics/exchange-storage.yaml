# The storage of Exchange 2000 and 2003.
parts:
  - of: kb839686.iscsi-by-the-logo
    rules:
      - {uses: iscsi, provided: the storage has the logo for Windows}
