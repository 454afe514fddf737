# Made by `supportable policy import-dates`; import again instead of editing.
values:
  workload.product:
    - {id: "mule-runtime", name: "Mule Runtime", aliases: ["mulesoft runtime"], secondary: true}
  workload.release:
    - family: "mule-runtime"
      name: "Mule Runtime {release}"
      listed_in: "mule-runtime.md"
      document: own-dates-mule-runtime-md
      releases:
        - {id: "mule-runtime-4.9", name: "Mule Runtime 4.9", ends: {support: "2026-02-28"}}
        - {id: "mule-runtime-4.9-lts", name: "Mule Runtime 4.9-lts", ends: {support: "2028-02-29"}}
derived:
  - when: {workload.release: {family: "mule-runtime"}}
    then: {workload.product: "mule-runtime"}
    why: the release belongs to this product
    usual: true
    rank: 80
involved: {workload.product: ["mule-runtime"]}
makers:
  - {field: workload.product, when: {workload.product: ["mule-runtime"]}, issuer: application-vendor}
endings:
  - {says: "support for {workload.release} ends", clauses: [own-dates-mule-runtime-md.within-life-cycle]}
# No rule answers this, so a date alone makes no cluster supported.
questions:
  - id: product-on-system
    when: {workload.product: ["mule-runtime"]}
    text: Is {workload.release|the application} supported on {nodes.os.release|this system}[ with {cluster.service}]?
    why: A life cycle says nothing about operating systems and cluster software.
    requires: [workload.release, nodes.os.release]
    life_cycle: false
    rank: 30
