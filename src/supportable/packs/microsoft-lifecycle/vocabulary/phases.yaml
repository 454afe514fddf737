topics:
  mainstream-support:
    name: mainstream support
    phrases: ["mainstream [(support|phase)]"]
    when: {workload.product: [none, exchange-server]}
    cue: end-of-support
    matches: ["Does Windows Server 2022 still get mainstream support?"]
