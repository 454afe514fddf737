parts:
  - of: primecluster-guide.not-suspended
    rules:
      - {uses: suspending-guests, caps: not-to-be-done, failed: A guest is suspended., fix: Shut it down instead.}
      - {uses: stopping-host-under-guests, caps: not-to-be-done, failed: The host is stopped while a guest runs., fix: Stop the guests first.}
  - of: primecluster-host-failover.shutdown-facility
    rules:
      - {uses: host-os-failover, provided: host and guest have the shutdown facility}
