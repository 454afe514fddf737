# Product details that the answer and the tools need.

candidates:
  - field: workload.product
    values: [other]
    rank: 10

cluster_services:
  - id: pacemaker
    kept_by_plans: true

other_systems:
  - name: Fedora
    words: [fedora]
  - name: openSUSE
    words: [opensuse]
  - name: Amazon Linux
    words: [amazon linux, amzn]
  - name: a desktop edition of Windows
    words: [windows desktop]
  - name: macOS
    words: [macos desktop]

impossible:
  - when: {cluster.service: [mscs, autostart], nodes.os.release: {family: [rhel, sles, ubuntu, oracle-linux, rocky-linux, almalinux, centos, centos-stream, debian]}}
  - when: {cluster.service: [pacemaker, red-hat-cluster-suite, serviceguard, patroni], nodes.os.release: {family: [windows, azure-local]}}
