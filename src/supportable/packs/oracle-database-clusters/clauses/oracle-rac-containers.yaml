document: oracle-rac-containers

applies: {workload.product: oracle-database, workload.topology: real-application-clusters}

clauses:
  - id: oracle-rac-containers.docker
    kind: statement
    says: RAC on Docker is supported in production starting with 21c; earlier releases are supported only for development and test.
    section: "Section 4: Oracle RAC on Docker"
    words: Oracle RAC is supported for production use on Docker starting with
    asked:
      - Oracle RAC in Docker containers
      - Is RAC 19c on Docker supported in production?

  - id: oracle-rac-containers.podman
    kind: statement
    says: RAC on Podman is supported in production starting with Release Updates 19.16 and 21.7.
    section: "Section 5: Oracle RAC on Podman"
    words: Oracle RAC is supported for production use on Podman starting with
    effective: {from: "2022-09-20"}
    asked:
      - Oracle RAC on Podman
      - Which release update does RAC in Podman containers need?
