document: article-3388681

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: rhel-7}}}]}

clauses:
  - id: article-3388681.bundles
    kind: statement
    says: On RHEL 7, Pacemaker container bundles are a Technology Preview, except for Red Hat OpenStack Platform.
    section: Policies, pacemaker bundles
    words: not supported or recommended for production usage
    stance: limited
    asked:
      - pcs resource bundle on RHEL 7?
      - Are Pacemaker bundles supported in production on EL7?
      - We want containerized services in bundles outside RHOSP, is that covered?
      - Is the Red Hat container bundle feature still tech preview?

  - id: article-3388681.docker
    kind: statement
    says: On RHEL 7, the docker resource agent may manage containers.
    section: Policies, ocf:heartbeat:docker
    words: Red Hat supports managing docker containers using the docker resource agent
    stance: allowed
    asked:
      - ocf:heartbeat:docker supported on RHEL 7?
      - Can Pacemaker fail over a Docker container?
      - Our app ships as a Docker image and needs HA without Kubernetes
      - Does Red Hat support dockerized services as cluster resources?
