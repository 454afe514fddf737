# Made by `supportable policy import-dates`; import again instead of editing.
document: own-dates-mule-runtime-md
applies: {workload.product: ["mule-runtime"]}
clauses:
  - id: own-dates-mule-runtime-md.within-life-cycle
    kind: requirement
    says: The release of the application is within its life cycle.
    section: releases
    words: "[the day its support ends, as the file says]"
    requires: {in_matrix: own-dates-mule-runtime-md.releases}
    caps: ended
    failed: "Support for {workload.release} ended[ on {end}]."
    move: Move to a release that is still supported.
    asked: ["Mule Runtime end of life date"]
    examples:
      holds:
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9/support", workload: {product: "mule-runtime", release: "mule-runtime-4.9"}}
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9-lts/support", workload: {product: "mule-runtime", release: "mule-runtime-4.9-lts"}}
      fails:
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9/support+1", workload: {product: "mule-runtime", release: "mule-runtime-4.9"}}
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9-lts/support+1", workload: {product: "mule-runtime", release: "mule-runtime-4.9-lts"}}
      unknown:
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9/support", workload: {product: "mule-runtime"}}
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9/support+1", workload: {product: "mule-runtime"}}
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9-lts/support", workload: {product: "mule-runtime"}}
        - {as_of: "@own-dates-mule-runtime-md/mule-runtime-4.9-lts/support+1", workload: {product: "mule-runtime"}}
      not-applicable:
        - {as_of: "2027-01-05", workload: {product: "other"}}
