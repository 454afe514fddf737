# Exchange on a domain controller, and the clusters of Exchange 2007.
parts:
  - of: exchange-setup.no-split-permissions
    rules:
      - uses: split-permissions
        caps: not-supported
        failed: On a domain controller Exchange has no Active Directory split permissions.
        fix: Install it on a member server.

  - of: no-windows-upgrade-under-exchange-2007.install-anew
    rules:
      - uses: exchange-os-upgrade
        caps: not-supported
        failed: Windows is upgraded in place under Exchange.
        fix: Install Exchange on a new server with the new Windows, and move the mailboxes.
      - uses: os-upgrade-from
        unless_uses: [exchange-os-upgrade]
        caps: not-supported
        failed: Windows is upgraded in place under Exchange.
        fix: Install Exchange on a new server with the new Windows, and move the mailboxes.
