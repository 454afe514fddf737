# When the issuer is involved, and the questions that must be answered before anything is called supported.

involved: {nodes.os.release: {family: sles}}

node_differences:
  - field: nodes.os.service_pack
    when: {nodes.os.release: {family: sles}}
    text: May the nodes of one cluster run different service packs?
    rank: 20
