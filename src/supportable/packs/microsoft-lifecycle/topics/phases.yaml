parts:
  - of: microsoft-lifecycle-data.exchange-mainstream
    rules:
      - uses: mainstream-support
        requires: {in_matrix: microsoft-lifecycle-data.exchange-mainstream}
        caps: extended-phase
        failed: "Mainstream support for {workload.release} ended[ on {end}]."
        fix: For more than security updates and paid support, move to a newer release.
  - of: microsoft-lifecycle-data.windows-mainstream
    rules:
      - uses: mainstream-support
        requires: {every: {nodes: {in_matrix: microsoft-lifecycle-data.windows-mainstream}}}
        caps: extended-phase
        failed: "Mainstream support for {nodes.os.release} ended[ on {end}]."
        fix: For more than security updates and paid support, move to a newer release.
  - of: endoflife-windows-server.windows-mainstream
    rules:
      - uses: mainstream-support
        requires: {every: {nodes: {in_matrix: endoflife-windows-server.mainstream}}}
        caps: extended-phase
        failed: "Mainstream support for {nodes.os.release} ended[ on {end}]."
        fix: For more than security updates and paid support, move to a newer release.
