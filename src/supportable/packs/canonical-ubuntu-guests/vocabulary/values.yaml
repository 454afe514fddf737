issuer: {name: Canonical, aliases: [Canonical Ltd]}

values:
  nodes.os.release:
    - family: ubuntu
      shown_as: {os_release: ubuntu}
      name: Ubuntu {release}
      aliases: [Ubuntu Server, Ubuntu Linux, Linux Ubuntu, Ubuntu LTS, Canonical Ubuntu]
      # The code names are those of https://endoflife.date/ubuntu
      releases:
        - {release: "16.04", aliases: [Ubuntu Xenial, Ubuntu Xenial Xerus]}
        - {release: "16.10", aliases: [Ubuntu Yakkety, Ubuntu Yakkety Yak]}
        - {release: "17.04", aliases: [Ubuntu Zesty, Ubuntu Zesty Zapus]}
        - {release: "17.10", aliases: [Ubuntu Artful, Ubuntu Artful Aardvark]}
        - {release: "18.04", aliases: [Ubuntu Bionic, Ubuntu Bionic Beaver]}
        - {release: "18.10", aliases: [Ubuntu Cosmic, Ubuntu Cosmic Cuttlefish]}
        - {release: "19.04", aliases: [Ubuntu Disco, Ubuntu Disco Dingo]}
        - {release: "19.10", aliases: [Ubuntu Eoan, Ubuntu Eoan Ermine]}
        - {release: "20.04", aliases: [Ubuntu Focal, Ubuntu Focal Fossa]}
        - {release: "20.10", aliases: [Ubuntu Groovy, Ubuntu Groovy Gorilla]}
        - {release: "21.04", aliases: [Ubuntu Hirsute, Ubuntu Hirsute Hippo]}
        - {release: "21.10", aliases: [Ubuntu Impish, Ubuntu Impish Indri]}
        - {release: "22.04", aliases: [Ubuntu Jammy, Ubuntu Jammy Jellyfish]}
        - {release: "22.10", aliases: [Ubuntu Kinetic, Ubuntu Kinetic Kudu]}
        - {release: "23.04", aliases: [Ubuntu Lunar, Ubuntu Lunar Lobster]}
        - {release: "23.10", aliases: [Ubuntu Mantic, Ubuntu Mantic Minotaur]}
        - {release: "24.04", aliases: [Ubuntu Noble, Ubuntu Noble Numbat]}
        - {release: "24.10", aliases: [Ubuntu Oracular, Ubuntu Oracular Oriole]}
        - {release: "25.04", aliases: [Ubuntu Plucky, Ubuntu Plucky Puffin]}
        - {release: "25.10", aliases: [Ubuntu Questing, Ubuntu Questing Quokka]}
        - {release: "26.04", aliases: [Ubuntu Resolute, Ubuntu Resolute Raccoon]}
  nodes.os.extended_support:
    - {id: ubuntu-pro, name: Ubuntu Pro, aliases: [ESM, Expanded Security Maintenance, Ubuntu ESM]}

synonyms:
  Ubuntu: [Ubunto, Unbuntu]
  Expanded Security Maintenance: [ESM, Extended Security Maintenance]
