# Until when a minor release gets fixes, by itself and with what is sold for it.
parts:
  - of: rhel-roadmap.last-days
    rules:
      - uses: minor-release-fixes
        id: standard
        applies: {not: {some: {nodes: {nodes.os.extended_support: [eus, update-services-for-sap]}}}}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.standard}}}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}.{nodes.os.minor_release} ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells EUS or the Update Services for SAP for this one.
      - uses: minor-release-fixes
        id: eus
        applies: {some: {nodes: {nodes.os.extended_support: eus}}}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.eus}}}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}.{nodes.os.minor_release} with EUS ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells fixes for this one.
      - uses: minor-release-fixes
        id: update-services-for-sap
        applies: {some: {nodes: {nodes.os.extended_support: update-services-for-sap}}}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.update-services-for-sap}}}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}.{nodes.os.minor_release} with the Update Services for SAP ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells fixes for this one.
