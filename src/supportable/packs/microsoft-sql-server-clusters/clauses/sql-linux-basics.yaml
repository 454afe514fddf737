document: sql-linux-basics

applies: {all: [{workload.product: sql-server}, {some: {nodes: {any: [{nodes.os.release: {at_least: rhel-7}}, {nodes.os.release: {at_least: sles-12}}, {nodes.os.release: {at_least: ubuntu-16.04}}]}}}]}

clauses:
  - id: sql-linux-basics.smb
    kind: statement
    says: On Linux, SQL Server file shares use SMB 3.0 or later, on Windows Server or on Samba 4.0 or later.
    section: Ensure that you can copy files
    words: it required all shares to support SMB 3.0
    stance: required
    asked:
      - SMB version for SQL Server on Linux?
      - Can SQL Server on Linux keep databases on a Samba share?
      - Our NAS only speaks SMB 2, can we mount it by CIFS for mssql?
      - Which file servers may provide SMB storage to SQL on Linux?
