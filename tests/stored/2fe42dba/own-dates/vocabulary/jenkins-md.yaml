# Made by `supportable policy import-dates`; import again instead of editing.
values:
  workload.product:
    - {id: "jenkins", name: "Jenkins", aliases: [], secondary: true}
  workload.release:
    - family: "jenkins"
      name: "Jenkins {release}"
      listed_in: "jenkins.md"
      document: own-dates-jenkins-md
      releases:
        - {id: "jenkins-2.346", name: "Jenkins 2.346", ends: {support: "2022-09-07"}}
        - {id: "jenkins-2.361", name: "Jenkins 2.361", ends: {support: "2022-11-30"}}
        - {id: "jenkins-2.568", name: "Jenkins 2.568", ends: {support: none}}
        - {id: "jenkins-2", name: "Jenkins 2", ends: {support: none}}
derived:
  - when: {workload.release: {family: "jenkins"}}
    then: {workload.product: "jenkins"}
    why: the release belongs to this product
    usual: true
    rank: 80
involved: {workload.product: ["jenkins"]}
makers:
  - {field: workload.product, when: {workload.product: ["jenkins"]}, issuer: application-vendor}
endings:
  - {says: "support for {workload.release} ends", clauses: [own-dates-jenkins-md.within-life-cycle]}
# No rule answers this, so a date alone makes no cluster supported.
questions:
  - id: product-on-system
    when: {workload.product: ["jenkins"]}
    text: Is {workload.release|the application} supported on {nodes.os.release|this system}[ with {cluster.service}]?
    why: A life cycle says nothing about operating systems and cluster software.
    requires: [workload.release, nodes.os.release]
    life_cycle: false
    rank: 30
