# Made by `supportable policy import-dates`; import again instead of editing.
document: own-dates-jenkins-md
applies: {workload.product: ["jenkins"]}
clauses:
  - id: own-dates-jenkins-md.within-life-cycle
    kind: requirement
    says: The release of the application is within its life cycle.
    section: releases
    words: "[the day its support ends, as the file says]"
    requires: {in_matrix: own-dates-jenkins-md.releases}
    caps: ended
    failed: "Support for {workload.release} ended[ on {end}]."
    move: Move to a release that is still supported.
    asked: ["Jenkins end of life date"]
    examples:
      holds:
        - {as_of: "@own-dates-jenkins-md/jenkins-2.346/support", workload: {product: "jenkins", release: "jenkins-2.346"}}
        - {as_of: "@own-dates-jenkins-md/jenkins-2.361/support", workload: {product: "jenkins", release: "jenkins-2.361"}}
        - {as_of: "2027-01-05", workload: {product: "jenkins", release: "jenkins-2.568"}}
        - {as_of: "2027-01-05", workload: {product: "jenkins", release: "jenkins-2"}}
      fails:
        - {as_of: "@own-dates-jenkins-md/jenkins-2.346/support+1", workload: {product: "jenkins", release: "jenkins-2.346"}}
        - {as_of: "@own-dates-jenkins-md/jenkins-2.361/support+1", workload: {product: "jenkins", release: "jenkins-2.361"}}
      unknown:
        - {as_of: "@own-dates-jenkins-md/jenkins-2.346/support", workload: {product: "jenkins"}}
        - {as_of: "@own-dates-jenkins-md/jenkins-2.346/support+1", workload: {product: "jenkins"}}
        - {as_of: "@own-dates-jenkins-md/jenkins-2.361/support", workload: {product: "jenkins"}}
        - {as_of: "@own-dates-jenkins-md/jenkins-2.361/support+1", workload: {product: "jenkins"}}
        - {as_of: "2027-01-05", workload: {product: "jenkins"}}
        - {as_of: "2027-01-05", workload: {product: "jenkins"}}
      not-applicable:
        - {as_of: "2027-01-05", workload: {product: "other"}}
