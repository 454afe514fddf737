# The rule on checkpoints of a VHD Set names this condition itself.

phrases:
  - {say: ["application-consistent {=[vm] (checkpoint|snapshot)}"], when: {cluster.shared_storage: vhd-set}, sets: {}}
