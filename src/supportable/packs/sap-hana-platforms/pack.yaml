pack: sap-hana-platforms
issuer: sap
subject: SAP HANA 2.0 by operating system
revision: "2027-01-05.1"

tiers:
  - id: supported
    label: supported
    level: full
    why: The documents use this word.
  - id: requirement-not-met
    label: a stated requirement is not met; the document gives no support level
    level: limited
    basis: requirement
    why: SAP's checks say that the kernel must be changed, without saying how this affects support.
  - id: not-supported
    label: not supported
    level: unsupported
    why: SAP supports HANA only on the operating systems that it lists.

documents:
  - id: hana-systems
    title: SAP LinuxLab, role sap_hana_preconfigure, supported releases
    address: https://github.com/sap-linuxlab/community.sap_install/blob/438d3906754e244d981135f1cba701d78fc4956a/roles/sap_hana_preconfigure/vars/RedHat_9.yml
    revision: commit 438d3906754e
    current_on: "2026-03-18"
    retrieved: "2026-12-25"
    confidence: code
    note: >-
      The files on other releases are in the same place. They follow SAP Note 2235581, which requires a login. "Understand HANA SPS and
      supported Operating Systems" (wiki.scn.sap.com) says that only SLES and RHEL can be used.
  - id: hana-repositories
    title: RHEL for SAP Subscriptions and Repositories, 3.2 SAP HANA
    author: Red Hat
    address: https://docs.redhat.com/ja/documentation/red_hat_enterprise_linux_for_sap_solutions/9/html/rhel_for_sap_subscriptions_and_repositories/con_hana_rhel-for-sap-subscriptions-and-repositories-9
    revision: undated copy in Japanese, for RHEL 9
    retrieved: "2026-12-25"
    confidence: secondary
    note: Red Hat's statement on SAP's product; SAP's own notes require a login.
  - id: hana-virtualized
    title: SAP HANA virtualized - Overview
    address: https://wiki.scn.sap.com/wiki/display/SAPHANA/SAP+HANA+virtualized+-+Overview
    revision: undated copy that cites a paper from 2017
    retrieved: "2026-12-25"
    confidence: excerpt
    note: >-
      It refers to SAP Note 1788665 for the list, which requires a login. The table cites the SAP partner documents that its rows come from.
  - id: hana-sps-and-systems
    title: Understand HANA SPS and supported Operating Systems
    address: https://wiki.scn.sap.com/wiki/display/SAPHANA/Understand+HANA+SPS+and+supported+Operating+Systems
    revision: undated copy
    retrieved: "2026-12-26"
    confidence: secondary
    note: Only the beginning was read. It cites SAP Note 52505, of which only a copy of the opening paragraphs was found.
  - id: hana-rhel-updates
    title: Red Hat Insights, RHEL roadmap, last update streams
    author: Red Hat
    address: https://github.com/RedHatInsights/digital-roadmap-backend/blob/6fb8796f0884d4a54d972408cb95d4f73a3d7e8e/src/roadmap/data/systems.py
    revision: commit 6fb8796f0884, data of 2025-09-12, unchanged at 0bab00a11f97
    current_on: "2026-12-17"
    retrieved: "2026-12-25"
    confidence: code
    note: Red Hat's dates, for SAP's rule on unmaintained software. It has no dates for Enhanced EUS and Extended Life Cycle Premium.
  - id: hana-checks
    title: SAP's checks of Linux for SAP HANA (saphana-checks)
    address: https://github.com/SAP/arp142-hana/tree/1b710f6e7ac7e9c3bc14b04d06261ebd94489651/scripts/lib/check
    revision: commit 1b710f6e7ac7
    published: "2026-07-31"
    retrieved: "2026-12-27"
    confidence: code
    note: >-
      They follow SAP Note 2235581, which requires a login. The checks of releases and kernels were read. Not encoded: the lists for each
      generation of Power processors, kernels with known issues, and the refusal of SUSE's kernel-azure.
  - id: sap-note-3356389
    title: SAP Note 3356389, Antivirus or other security software affecting SAP operations
    address: https://me.sap.com/notes/3356389
    revision: undated copy
    current_on: "2025-01-06"
    retrieved: "2026-12-28"
    confidence: secondary
    note: >-
      The note was not read. Microsoft reports it in "Microsoft Defender for Endpoint on Windows Server with SAP" of 6 January 2025
      (MicrosoftDocs/defender-docs, commit 0596477bae55).
  - id: defender-linux-sap
    title: Deployment guidance for Microsoft Defender for Endpoint on Linux for SAP
    author: Microsoft
    address: https://learn.microsoft.com/defender-endpoint/mde-linux-deployment-on-sap
    pinned: https://github.com/MicrosoftDocs/defender-docs/blob/02d9d3b5a2cfcf068f4f686fdcd03d54046f5796/defender-endpoint/mde-linux-deployment-on-sap.md
    revision: "2024-09-26"
    published: "2024-09-26"
    retrieved: "2026-12-28"
    confidence: secondary
    note: Microsoft's advice for its own product on SAP systems, read in full. It is not SAP's policy, and decides no demand.
  - id: defender-linux-ebpf
    title: Use eBPF-based sensor for Microsoft Defender for Endpoint on Linux
    author: Microsoft
    address: https://learn.microsoft.com/defender-endpoint/linux-support-ebpf
    pinned: https://github.com/MicrosoftDocs/defender-docs/blob/0596477bae557f93ed1d0e21b96206b56c896ad3/defender-endpoint/linux-support-ebpf.md
    revision: "2024-12-02"
    published: "2024-12-02"
    retrieved: "2026-12-28"
    confidence: secondary
    note: Microsoft's text on the sensor that it recommends for SAP systems, read in full. Its table of kernels is not encoded.
