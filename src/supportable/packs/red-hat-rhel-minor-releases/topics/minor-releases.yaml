# Until when a minor release gets fixes, by itself and with what is sold for it.
# Each rule that can fail reads one table, so that it names the right day. The lists are the minor releases for which offers have days.
parts:
  - of: rhel-roadmap.last-days
    rules:
      - uses: minor-release-fixes
        id: by-itself
        applies:
          some:
            nodes:
              any:
                - {nodes.os.extended_support: none}
                - not: {any: [{nodes.os.release: rhel-8, nodes.os.minor_release: [1, 2, 4, 6, 8]}, {nodes.os.release: [rhel-9, rhel-10], nodes.os.minor_release: [0, 2, 4, 6, 8]}]}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.standard}}}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}, {nodes.os.minor_release}, ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells EUS or the Update Services for SAP for this one.
      - uses: minor-release-fixes
        id: eus
        applies:
          some:
            nodes:
              all:
                - {nodes.os.extended_support: eus}
                - {any: [{nodes.os.release: rhel-8, nodes.os.minor_release: [1, 2, 4, 6, 8]}, {nodes.os.release: [rhel-9, rhel-10], nodes.os.minor_release: [0, 2, 4, 6, 8]}]}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.eus}}}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}, {nodes.os.minor_release}, with EUS ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells fixes for this one.
      # This offer ends last; after that it does not matter what was bought.
      - uses: minor-release-fixes
        id: update-services-for-sap
        applies:
          some:
            nodes:
              all:
                - any: [{nodes.os.extended_support: update-services-for-sap}, {not: {in_matrix: rhel-roadmap.update-services-for-sap}}]
                - {any: [{nodes.os.release: rhel-8, nodes.os.minor_release: [1, 2, 4, 6, 8]}, {nodes.os.release: [rhel-9, rhel-10], nodes.os.minor_release: [0, 2, 4, 6, 8]}]}
        requires: {every: {nodes: {in_matrix: rhel-roadmap.update-services-for-sap}}}
        caps: no-more-fixes
        failed: "The last fixes for {nodes.os.release}, {nodes.os.minor_release}, those of the Update Services for SAP, ended[ on {end}]."
        fix: Update to the latest minor release, or ask Red Hat whether it still sells fixes for this one.
      # While the minor release gets fixes by itself, what was bought only moves the last day.
      - uses: minor-release-fixes
        id: current
        applies: {some: {nodes: {in_matrix: rhel-roadmap.standard}}}
        requires:
          some:
            nodes:
              any:
                - {in_matrix: rhel-roadmap.standard}
                - {all: [{nodes.os.extended_support: eus}, {in_matrix: rhel-roadmap.eus}]}
                - {all: [{nodes.os.extended_support: update-services-for-sap}, {in_matrix: rhel-roadmap.update-services-for-sap}]}
        caps: no-more-fixes
        failed: "Fixes for {nodes.os.release}, {nodes.os.minor_release}, ended."
        fix: Update to the latest minor release.
