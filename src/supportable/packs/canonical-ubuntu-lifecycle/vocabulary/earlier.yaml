# One value for the releases before the oldest one that the life cycle lists. It is in no family, so no other rule applies to it.

values:
  nodes.os.release:
    - id: ubuntu-15.10-or-earlier
      name: Ubuntu 15.10 or earlier
      aliases: [Ubuntu Lucid, Ubuntu Lucid Lynx, Ubuntu Precise, Ubuntu Precise Pangolin, Ubuntu Trusty, Ubuntu Trusty Tahr]
      numbers: ["4.10", "5.04", "5.10", "6.06", "6.10", "7.04", "7.10", "8.04", "8.10", "9.04", "9.10", "10.04", "10.10", "11.04",
        "11.10", "12.04", "12.10", "13.04", "13.10", "14.04", "14.10", "15.04", "15.10"]

involved: {nodes.os.release: ubuntu-15.10-or-earlier}

makers:
  - field: nodes.os.release
    when: {nodes.os.release: ubuntu-15.10-or-earlier}
    issuer: canonical
