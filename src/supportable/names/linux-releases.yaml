# ID and the major part of VERSION_ID (Ubuntu: the whole of it) in /etc/os-release. A rebuild of RHEL is a system of its own.
# If two systems share an ID, NAME is used instead.
names: linux-releases
about: Linux releases as /etc/os-release names them, ID and VERSION_ID.
sources:
  os-release:
    title: os-release(5) of systemd, fields ID and VERSION_ID
    address: https://www.freedesktop.org/software/systemd/man/latest/os-release.html
    retrieved: "2026-11-25"
    confidence: full
  observed:
    title: /etc/os-release as public repositories quote it (`place` gives the line that was read)
    retrieved: "2026-11-25"
    confidence: excerpt
  collection:
    title: the files that which-distro/os-release collects, commit b92bccaf2aed
    address: https://github.com/which-distro/os-release
    retrieved: "2026-12-26"
    confidence: full
  facterdb:
    title: the facts that voxpupuli/facterdb collects, commit 0b27918
    address: https://github.com/voxpupuli/facterdb
    retrieved: "2026-12-26"
    confidence: full
entries:
  - {name: rhel 7, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: rhel-7}
  - {name: rhel 8, source: observed, place: 'ID="rhel", VERSION_ID="8.6"', nodes.os.release: rhel-8}
  - {name: rhel 9, source: observed, place: 'ID="rhel", VERSION_ID="9.4"', nodes.os.release: rhel-9}
  - {name: rhel 10, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: rhel-10}
  - {name: sles 12, source: observed, place: 'ID="sles", VERSION_ID="12.5"', nodes.os.release: sles-12}
  - {name: sles 15, source: observed, place: 'ID="sles", VERSION_ID="15.3"', nodes.os.release: sles-15}
  - {name: sles 16, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: sles-16}
  - {name: sles_sap 12, source: observed, place: 'ID="sles_sap", VERSION_ID="12.5"; the same base as SLES', nodes.os.release: sles-12, nodes.os.edition: for-sap}
  - {name: sles_sap 15, source: observed, place: 'ID="sles_sap", VERSION_ID="15.3"; the same base as SLES', nodes.os.release: sles-15, nodes.os.edition: for-sap}
  - {name: ol 7, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: oracle-linux-7}
  - {name: ol 8, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: oracle-linux-8}
  - {name: ol 9, source: observed, place: 'ID="ol", VERSION_ID="9.3"', nodes.os.release: oracle-linux-9}
  - {name: ubuntu 16.04, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: ubuntu-16.04}
  - {name: ubuntu 18.04, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: ubuntu-18.04}
  - {name: ubuntu 20.04, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: ubuntu-20.04}
  - {name: ubuntu 22.04, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: ubuntu-22.04}
  - {name: ubuntu 24.04, source: observed, place: 'NAME="Ubuntu", VERSION_ID="24.04"', nodes.os.release: ubuntu-24.04}
  - {name: rocky 8, source: collection, place: rocky/8.10, nodes.os.release: rocky-linux-8}
  - {name: rocky 9, source: collection, place: rocky/9.4, nodes.os.release: rocky-linux-9}
  - {name: rocky 10, source: collection, place: rocky/10.0, nodes.os.release: rocky-linux-10}
  - {name: almalinux 8, source: collection, place: almalinux/8.10, nodes.os.release: almalinux-8}
  - {name: almalinux 9, source: collection, place: almalinux/9.4, nodes.os.release: almalinux-9}
  - {name: almalinux 10, source: collection, place: almalinux/10.0, nodes.os.release: almalinux-10}
  - {name: centos 5, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: centos-5}
  - {name: centos 6, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: centos-6}
  - {name: centos 7, source: collection, place: centos/7, nodes.os.release: centos-7}
  - {name: centos 8, source: collection, place: discontinued/centos/8, nodes.os.release: centos-8}
  - {name: centos stream 8, source: collection, place: centos/8, nodes.os.release: centos-stream-8}
  - {name: centos 9, source: collection, place: centos/9, nodes.os.release: centos-stream-9}
  - {name: centos 10, source: facterdb, place: facts/4.5/centos-10-x86_64.facts, nodes.os.release: centos-stream-10}
  - {name: debian 6, source: os-release, place: form of ID and VERSION_ID, nodes.os.release: debian-6}
  - {name: debian 7, source: collection, place: debian/7, nodes.os.release: debian-7}
  - {name: debian 8, source: collection, place: debian/8, nodes.os.release: debian-8}
  - {name: debian 9, source: collection, place: debian/9, nodes.os.release: debian-9}
  - {name: debian 10, source: collection, place: debian/10, nodes.os.release: debian-10}
  - {name: debian 11, source: collection, place: debian/11, nodes.os.release: debian-11}
  - {name: debian 12, source: collection, place: debian/12, nodes.os.release: debian-12}
  - {name: debian 13, source: collection, place: debian/13, nodes.os.release: debian-13}
