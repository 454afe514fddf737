# Who built a package, by words in RPM's `Vendor`, Debian's `Maintainer` or Windows' `Publisher`. Letter case and punctuation do not count.
#
# Any other publisher says nothing: many of Debian's maintainers are people, and some scanners put the program's author there.
# A vendor's mark in the version, or a name in `vendor_packages`, outranks these: PGDG keeps Debian's maintainer, and Oracle builds MySQL too.
# The names are those by which Trivy tells official packages from others, and as public logs and inventories have them.
distribution: [AlmaLinux, Amazon Linux, Amazon.com, CentOS, CloudLinux, Debian, Oracle America, Red Hat, Rocky, SUSE, Ubuntu]
vendor:
  - Fedora Project  # It builds EPEL, whose packages have `.el9` like Red Hat's.
  - obs://build.opensuse.org  # Anyone's project in the Open Build Service, whose packages may have SUSE's marks.
  - support@docker.com
  - Grafana
  - HashiCorp
  - support@influxdb.com
  - developers@lists.mariadb.org
  - NGINX Packaging
  - Node.js Foundation
  - NodeSource
  - PostgreSQL Global Development Group
  - Python Software Foundation
  - RabbitMQ Team
  - Remi's RPM repository
  - Zabbix Packager
