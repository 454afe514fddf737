# What questions about Oracle Database leave unsaid.
implied:
  - {when: {workload.product: oracle-database}, unless: ["(rocky|alma|centos|debian|aix|solaris)"], tries: {nodes.os.release: oracle-linux}}
