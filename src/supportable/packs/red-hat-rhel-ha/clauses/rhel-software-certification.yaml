document: rhel-software-certification

# The guide names RHEL 8 and 9.
applies: {some: {nodes: {nodes.os.release: [rhel-8, rhel-9]}}}

clauses:
  - id: rhel-software-certification.work-with-the-partner
    kind: responsibility
    party: support-provider
    layer: issues that involve a certified or validated third-party component, together with its vendor
    says: Where a third-party component that is certified or partner-validated for RHEL is involved in an issue, Red Hat works with its vendor to resolve it.
    section: 1.2 Support responsibilities
    words: Red Hat collaborates with you to resolve it
    why: No fact shows whether a component is certified, so this is not tracked as a duty in a case. "You" refers to the vendor.
    asked:
      - Will Red Hat work with the vendor of certified software on our case?
      - What does a listing in the Red Hat Ecosystem Catalog mean for support?
      - Does Red Hat collaborate with ISVs on partner-validated products?
      - Is there joint support for third-party software on RHEL?
