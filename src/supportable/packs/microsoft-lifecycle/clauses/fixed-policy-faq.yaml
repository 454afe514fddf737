document: fixed-policy-faq
clauses:
  - id: fixed-policy-faq.operating-system-past-its-end
    kind: statement
    says: >-
      A product that is within its life cycle is supported on an out-of-support operating system if the problem is specific to the product;
      a problem that involves both is not supported.
    section: If my operating system is no longer supported
    words: If the problem is specific to the Microsoft product
    evaluated_by: [microsoft-lifecycle-data.windows]
    applies:
      all:
        - {workload.product: [exchange-server, sql-server]}
        - some: {nodes: {all: [{nodes.os.release: [windows-server-2003, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022]}, {not: {in_matrix: microsoft-lifecycle-data.windows}}]}}
    stance: limited
    asked:
      - Supported product on an EOL OS
      - Will Microsoft help with Exchange when the Windows under it is out of support?
      - Our application is still in lifecycle but Server 2012 R2 is not, can we open a case?
      - What is covered when the operating system retires before the product?
