# Phrases for the versions of LifeKeeper, and questions that ask SIOS.

context: {cluster.service: lifekeeper}

topics:
  different-lifekeeper-versions:
    name: nodes with different LifeKeeper versions
    formerly: nodes with different versions of LifeKeeper
    phrases: ["<different> {names} version"]
    unless: ["(windows|upgrade|kernel|(rhel|sles|os) version)"]
  minimal-system-under-lifekeeper:
    name: LifeKeeper on a minimal Linux installation
    formerly: a minimal installation of Linux under LifeKeeper
    phrases: ["minimal [(os|operating system)] (install|installation)", "minimal {={nodes.os.release}} [(install|installation)]"]
    unless: [windows]
    matches: [LifeKeeper on a minimal install of RHEL 8]

phrases:
  - {say: ["{=(lifekeeper|suite) [for linux]} v {version}"], unless: ["v {version} ... v {version}"], sets: {cluster.version: $1}}
  - {say: ["((contract|relationship|agreement) with|from|to) sios {!(lifekeeper|data-keeper|protection)}"], near: ["{=data-keeper}"], sets: {}, also: [replicated]}

implied:
  - when: {nodes.os.release: {none_of: [rhel-7, rhel-8, rhel-9, centos-7, centos-8, oracle-linux-7]}, not: {cluster.version: {at_least: "9.2", below: "9.3"}}}
    near: ["((does|will|would|did) sios [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) sios)"]
    uses: support-by-the-platform-maker
    because: the question is about SIOS
