document: exchange-supportability-matrix-2009

applies: {workload.product: exchange-server}

clauses:
  - id: exchange-matrix-2009.directory-servers
    kind: statement
    says: The domain controllers run releases of Windows that are listed for this release and service pack of Exchange.
    section: Operating System Environment
    words: "[a cross for each supported pair]"
    # Only Windows Server 2003 is the assumed case, and needs no clause.
    applies:
      all:
        - {in_matrix: exchange-matrix-2009.directory-servers}
        - not: {directory.oldest_server_release: windows-server-2003, directory.newest_server_release: windows-server-2003}
    stance: allowed
    asked:
      - Exchange 2007 supported domain controllers
      - Does Exchange 2003 work with newer Windows DCs?
      - We are upgrading Active Directory, does our Exchange 2007 need a service pack first?
      - Which AD server versions are compatible with legacy Exchange?
