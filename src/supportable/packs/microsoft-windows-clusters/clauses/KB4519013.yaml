document: KB4519013

# No fact tells how a driver was signed, so the article gives a case no duties.
applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}, nodes.third_party_cluster_parts: true}}}

clauses:
  - id: kb4519013.tested-drivers
    kind: statement
    says: Microsoft supports third-party drivers that were tested with the kit for that Windows Server and then signed or certified by Microsoft.
    section: Check whether the drivers are fully tested and supported
    words: Microsoft supports drivers for physical devices, filters, and applications
    stance: allowed
    asked:
      - Are third-party filter drivers supported on Windows Server?
      - Does a multipath or antivirus driver of another vendor void Windows support?
      - Must a kernel driver be WHQL-tested for Microsoft to support it?
      - How does Microsoft support treat signed and certified drivers?

  - id: kb4519013.attestation-signed
    kind: statement
    component: [kernel-module]
    says: A driver that is only attestation-signed is supported by its vendor. With Premier support Microsoft investigates jointly with a vendor that is its partner; otherwise it directs the customer to the vendor, unless a recent version was tested.
    brief: Microsoft supports drivers that were tested and then signed or certified; for one that is only attestation-signed, {maker} is ultimately responsible.
    section: Support policy
    words: ultimately responsible for supporting the product and driver
    stance: limited
    asked:
      - Does Microsoft support attestation-signed drivers on Windows Server?
      - Our vendor shipped a hotfix driver without HLK tests, are we still supported?
      - Will Microsoft work with the driver vendor through TSANet?
      - Can Microsoft send us to the vendor of an untested kernel driver?
