parts:
  - of: serviceguard-11.20.10.guests-not-hosts
    rules:
      - {uses: serviceguard-on-esx-hosts, caps: not-supported, failed: Serviceguard is to run on the ESX host., fix: Run it in the guests.}
  - of: serviceguard-11.20.guests
    rules:
      - {uses: physical-and-virtual-nodes}
