document: article-121643

applies:
  all:
    - {cluster.service: [pacemaker, red-hat-cluster-suite]}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-121643.first-touch-provider
    kind: statement
    says: Where RHEL and an add-on are supported by different providers, the one that is contacted first makes a commercially reasonable effort to manage the support experience and to bring in the others.
    section: what customers should expect
    words: Commercially reasonable effort from the customer's first-touch support provider
    why: No fact shows through which channels the subscriptions were purchased, so this is not tracked as a duty in a case.
    stance: process
    asked:
      - Who owns the ticket when two providers support RHEL and its add-on?
      - Will the vendor I called first coordinate with the other one?
      - Our OEM and Red Hat are both involved, who drives the case?
      - Does the first point of contact have to pull in other support providers?
      - The customer phoned us first, how much effort do we owe managing the case?
      - Does the RHEL provider we rang first have to manage the whole case?
      - Will our first contact bring in Red Hat or the OEM as needed?
      - Who takes the lead when RHEL and its add-on have different supporters?
      - What effort does the first-touch provider owe us?
      - The customer called us first about RHEL clustering; must I loop in the other provider?
      - Do we have to juggle both RHEL support providers ourselves?

  - id: article-121643.mixed-support-is-allowed
    kind: responsibility
    party: support-provider
    layer: the initial handling of an issue, for the provider that was contacted first
    says: >-
      RHEL from one support provider and the add-on from another is allowed; the provider that is contacted first handles the issue, and may
      refer the customer if the issue clearly belongs to the other provider.
    section: Example Use Cases
    words: Red Hat's policy to allow for "mixed support" deployments
    asked:
      - RHEL from an OEM, HA Add-On from Red Hat, is that OK?
      - Can I buy base OS support and add-on support from different vendors?
      - Our RHEL subscription is through HPE but clustering is direct, whom do we call?
      - May Dell redirect me to Red Hat when the problem is clearly the add-on?
      - Is a split support contract between reseller and Red Hat permitted?
      - May we split RHEL and High Availability support between two companies?
      - Must the add-on subscription come from the same supplier as RHEL?
      - Can the provider we rang send us on when the issue plainly belongs to the other?
      - Dell supports our RHEL and Red Hat the add-on; can we start with either?
      - Is mixing support providers for RHEL and Resilient Storage permitted?
      - Who picks up the problem when our RHEL contracts are with different vendors?
