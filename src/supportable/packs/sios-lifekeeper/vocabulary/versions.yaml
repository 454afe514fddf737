# Words about the versions of LifeKeeper, and questions that ask SIOS.

context: {cluster.service: lifekeeper}

topics:
  different-lifekeeper-versions:
    name: nodes with different versions of LifeKeeper
    phrases: ["<different> {names} version"]
    unless: ["(windows|upgrade|kernel|(rhel|sles|os) version)"]

phrases:
  - {say: ["{=(lifekeeper|suite) [for linux]} v {version}"], unless: ["v {version} ... v {version}"], sets: {cluster.version: $1}}
  - {say: ["((contract|relationship|agreement) with|from|to) sios {!(lifekeeper|data-keeper|protection)}"], near: ["{=data-keeper}"], sets: {}, also: [replicated]}

implied:
  - when: {nodes.os.release: {none_of: [rhel-7, rhel-8, rhel-9]}}
    near: ["((does|will|would|did) sios [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) sios)"]
    uses: support-by-the-platform-maker
    because: SIOS is asked
