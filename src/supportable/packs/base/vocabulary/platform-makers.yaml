# Questions addressed to the vendor of a hypervisor or of cluster software. Running a system that others support is no commitment by that
# vendor.

topics:
  # No rule allows this topic, so the answer is "not covered". The packs of such vendors imply it where they are silent.
  support-by-the-platform-maker:
    name: support from the hypervisor or cluster software vendor
    formerly: support by the maker of the hypervisor or cluster software
    question: Does the vendor of {nodes.hypervisor|cluster.service|the platform} support this?

phrases:
  - say: ["as cluster (service|manager|software)", "(instead|in place) of ({cluster.service=mscs}|{cluster.service=pacemaker})"]
    when: {cluster.service: [lifekeeper, veritas-cluster-server, expresscluster, serviceguard, dxenterprise, patroni]}
    sets: {}
  # Support from the cluster software vendor does not imply support from the operating system vendor.
  - say: ["(microsoft|red hat|suse|canonical) [officially] support {=(patroni|galera|paf|sios|lifekeeper)}", "supported by (microsoft|red hat|suse|canonical)"]
    near: ["{=(patroni|galera|paf|sios|lifekeeper)}"]
    when: {workload.product: [none, other, file-server, postgresql, mariadb, mysql]}
    unknown: true

implied:
  # No list of these vendors was found.
  - near: ["((does|will|would|did) (citrix|veritas) [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) (citrix|veritas))"]
    uses: support-by-the-platform-maker
    because: the question is about its vendor
