# The names of common programs and appliances. A key is the name of the product's file at endoflife.date; cycles.yaml has its dates.
#
# title, names       whole names without a version, in any letter case. Punctuation does not count.
# ordinary_names     names that are also ordinary words. They need a word of the vendor before them, or a version with a dot;
#                    where only software is expected, a listed release will do.
# vendor_words       words that may stand before a name
# editions           words that may stand after it. Any other word makes it another program.
# packages           its packages in distributions, with `#` for a number. Without any, the vendor's date always counts.
# vendor_packages    packages that end with the vendor's release, whoever built them
# lowest             the lowest version that is taken for this product
# builds             the products of which it may be any. Their dates count for a release that has none of its own.
# drops_leading_one  1.8 means 8
# has_even_stable    its stable releases end in an even number, and are preferred as targets
# is_system_tool     a distribution installs it for its own use, so its package is only counted
# is_only_named      a desktop program or a library, which decides nothing in a list of installed software
# is_appliance       it may stand in place of an operating system
# updated_in_place   the major version whose releases replace each other, so that only the newest on a machine counts
# included_in        the release of that series which an operating system comes with. No older one counts there.
# has_rules          a pack has its dates, under the same id

# Runtimes
dotnet:
  title: .NET
  vendor: Microsoft
  names: [dotnet, ASP.NET Core, ASP.NET Core Shared Framework, Windows Desktop Runtime]
  vendor_words: [Microsoft, MS]
  editions: [Core, Runtime, Desktop, SDK, Windows Server Hosting, Bundle, Host, FX Resolver, from Visual Studio]
  vendor_packages: [dotnet-runtime-#, aspnetcore-runtime-#, dotnet-sdk-#]
  lowest: 1
dotnetfx:
  title: .NET Framework
  vendor: Microsoft
  names: [.NET, dotnet, dotnet Framework, NetFx, ASP.NET]
  vendor_words: [Microsoft, MS]
  editions: [Client Profile, Extended, Full, Runtime]
  lowest: 3.5
  updated_in_place: 4
  # dotnet/docs, docs/framework/install/versions-and-dependencies.md, commit 210a5d471586.
  included_in:
    windows-server-2012: 4.5
    windows-server-2012-r2: 4.5.1
    windows-server-2016: 4.6.2
    windows-server-2019: 4.7.2
    windows-server-2022: 4.8
    windows-server-2025: 4.8.1
java:
  title: Java
  vendor: its vendor
  names: [JDK, JRE]
  editions: [SE, JDK, JRE, Runtime]
  builds: &builds [oracle-jdk, eclipse-temurin, amazon-corretto, azul-zulu, microsoft-build-of-openjdk]
  lowest: 4
  drops_leading_one: true
openjdk:
  title: OpenJDK
  vendor: its vendor
  editions: [JDK, JRE, Runtime Environment, Headless]
  builds: *builds
  packages: [java-#-openjdk, java-#-openjdk-headless, openjdk-#-jre-headless, openjdk-#-jre, openjdk-#-jdk-headless, openjdk-#-jdk]
  lowest: 6
  drops_leading_one: true
oracle-jdk:
  title: Oracle Java
  vendor: Oracle
  names: [Oracle JDK, Oracle JRE, Java Update, Java SE Development Kit, Java SE Runtime Environment, J2SE Runtime Environment]
  vendor_words: [Oracle, Sun]
  editions: [SE, JDK, JRE, Update]
  vendor_packages: [jdk#, jre#, jdk-#, jre-#]
  lowest: 4
  drops_leading_one: true
eclipse-temurin:
  title: Eclipse Temurin
  vendor: Eclipse Adoptium
  names: [Temurin, Adoptium, AdoptOpenJDK]  # Its former name: https://projects.eclipse.org/proposals/eclipse-temurin
  vendor_words: [Eclipse, Adoptium, Foundation]
  editions: [JDK, JRE, OpenJDK, Java, with Hotspot]
  vendor_packages: [temurin-#-jdk, temurin-#-jre]
  lowest: 8
  drops_leading_one: true
amazon-corretto:
  title: Amazon Corretto
  vendor: Amazon
  names: [Corretto]
  vendor_words: [AWS]
  editions: [JDK, JRE, OpenJDK, Java]
  vendor_packages: [java-#-amazon-corretto, java-#-amazon-corretto-headless, java-#-amazon-corretto-devel, java-#-amazon-corretto-jdk]
  lowest: 8
  drops_leading_one: true
azul-zulu:
  title: Azul Zulu
  vendor: Azul
  names: [Zulu, ZuluFX]
  vendor_words: [Azul]
  editions: [JDK, JRE, OpenJDK, Java, FX]
  vendor_packages: [zulu#-jre-headless, zulu#-ca-jre-headless, zulu-#]
  lowest: 6
  drops_leading_one: true
microsoft-build-of-openjdk:
  title: Microsoft Build of OpenJDK
  vendor: Microsoft
  names: [Microsoft OpenJDK, Microsoft JDK]
  editions: [with Hotspot]
  vendor_packages: [msopenjdk-#]
  lowest: 11
nodejs:
  title: Node.js
  vendor: the Node.js project
  names: [NodeJS]
  ordinary_names: [Node]
  packages: [nodejs, nodejs#]
  lowest: 0.10
php:
  title: PHP
  vendor: the PHP project
  editions: [FPM, CLI, NTS]
  packages: [php, php#, php-cli, php-fpm, php#-cli, php#-fpm, libapache#-mod-php#]
  vendor_packages: [php#-php-cli, php#-php-fpm]
  lowest: 4
python:
  title: Python
  vendor: the Python project
  names: [CPython]
  editions: [Core Interpreter]
  packages: [python, python#]
  lowest: 2
  is_system_tool: true
ruby:
  title: Ruby
  vendor: the Ruby project
  editions: [with MSYS]
  packages: [ruby, ruby#]
  lowest: 1.8
  is_system_tool: true
erlang:
  title: Erlang
  vendor: the Erlang project
  editions: [OTP]
  packages: [erlang, erlang-base, erlang-erts]
  vendor_packages: [esl-erlang]
  lowest: 17
powershell:
  title: PowerShell
  vendor: Microsoft
  names: [pwsh]
  vendor_words: [Microsoft]
  editions: [Core]
  vendor_packages: [powershell, powershell-lts]
  lowest: 6  # Up to 5.1, it is part of Windows.

# Servers
tomcat:
  title: Apache Tomcat
  vendor: Apache
  names: [Tomcat]
  editions: [Tomcat, Server]
  packages: [tomcat, tomcat#]
  lowest: 3
apache-http-server:
  title: Apache HTTP Server
  vendor: Apache
  names: [httpd, Apache httpd, Apache Web Server]
  ordinary_names: [Apache]
  packages: [httpd, apache#]
  lowest: 1.3
nginx:
  title: nginx
  vendor: the nginx project
  packages: [nginx, nginx-core, nginx-full, nginx-light, nginx-extras]
  has_even_stable: true  # https://nginx.org/en/download.html: 1.30 is stable, and 1.31 is mainline.
  lowest: 0.5
haproxy:
  title: HAProxy
  vendor: the HAProxy project
  packages: [haproxy]
  lowest: 1
squid:
  title: Squid
  vendor: the Squid project
  editions: [Proxy, Cache]
  packages: [squid, squid-openssl]
  lowest: 2
postfix:
  title: Postfix
  vendor: the Postfix project
  packages: [postfix]
  lowest: 2
red-hat-jboss-eap:
  title: JBoss EAP
  vendor: Red Hat
  names: [JBoss Enterprise Application Platform]
  vendor_words: [Red Hat, RedHat]
  lowest: 4
coldfusion:
  title: Adobe ColdFusion
  vendor: Adobe
  names: [ColdFusion]
  editions: [Standard, Enterprise, Server, Update]
  lowest: 6
spring-boot:
  title: Spring Boot
  vendor: the Spring project
  names: [SpringBoot]
  lowest: 1

# Data
mongodb:
  title: MongoDB
  vendor: MongoDB
  names: [Mongo DB, Mongo]
  editions: [Server, Community, Enterprise, Standard, Plus, SSL]
  vendor_packages: [mongodb-org-server, mongodb-enterprise-server]
  lowest: 1
redis:
  title: Redis
  vendor: Redis
  editions: [Server, Open Source, OSS, Community, on Windows]
  packages: [redis, redis#, redis-server]
  lowest: 2
elasticsearch:
  title: Elasticsearch
  vendor: Elastic
  names: [Elastic Search]
  ordinary_names: [Elastic]
  vendor_words: [Elastic]
  editions: [OSS]
  vendor_packages: [elasticsearch, elasticsearch-oss]
  lowest: 1
kibana:
  title: Kibana
  vendor: Elastic
  vendor_words: [Elastic]
  vendor_packages: [kibana, kibana-oss]
  lowest: 3
logstash:
  title: Logstash
  vendor: Elastic
  vendor_words: [Elastic]
  vendor_packages: [logstash, logstash-oss]
  lowest: 1
opensearch:
  title: OpenSearch
  vendor: the OpenSearch project
  vendor_packages: [opensearch]
  lowest: 1
apache-cassandra:
  title: Apache Cassandra
  vendor: Apache
  names: [Cassandra]
  vendor_packages: [cassandra]
  lowest: 1
influxdb:
  title: InfluxDB
  vendor: InfluxData
  editions: [OSS, Core, Enterprise]
  packages: [influxdb]
  vendor_packages: [influxdb#, influxdb#-core]
  lowest: 1
solr:
  title: Apache Solr
  vendor: Apache
  names: [Solr]
  lowest: 1
rabbitmq:
  title: RabbitMQ
  vendor: the RabbitMQ project
  names: [Rabbit MQ]
  editions: [Server]
  packages: [rabbitmq-server]
  lowest: 2
apache-kafka:
  title: Apache Kafka
  vendor: Apache
  names: [Kafka]
  lowest: 0.7
apache-activemq:
  title: Apache ActiveMQ
  vendor: Apache
  names: [ActiveMQ]
  editions: [Classic]
  packages: [activemq]
  lowest: 5  # ActiveMQ 2 is Artemis, another product.
ibm-mq:
  title: IBM MQ
  vendor: IBM
  names: [WebSphere MQ, MQSeries]
  vendor_words: [IBM]
  editions: [Server, Advanced]
  vendor_packages: [MQSeriesServer, ibmmq-server]
  lowest: 5
postgresql:
  title: PostgreSQL
  vendor: the PostgreSQL project
  names: [Postgres]
  editions: [Server]
  packages: [postgresql-server, postgresql#-server, postgresql-#]
  lowest: 7
  has_rules: true
mysql:
  title: MySQL
  vendor: Oracle
  vendor_words: [Oracle]
  editions: [Server]
  packages: [mysql-server, mysql-server-#, mysql#-server]
  vendor_packages: [mysql-community-server, mysql-commercial-server]
  lowest: 5
  has_rules: true
mariadb:
  title: MariaDB
  vendor: MariaDB
  editions: [Server]
  # The package `mariadb` is the server on SUSE, but the client on RHEL.
  packages: [mariadb-server, mariadb-server-#, mariadb#-server]
  vendor_packages: [MariaDB-server]
  lowest: 5
  has_rules: true

# Backup and monitoring
veeam-backup-and-replication:
  title: Veeam Backup & Replication
  vendor: Veeam
  names: [Veeam, Veeam B&R, Veeam Backup, Veeam Backup Replication, VBR]
  vendor_words: [Veeam]
  editions: [Server, Community, Standard, Enterprise Plus]
  lowest: 5
veeam-one:
  title: Veeam ONE
  vendor: Veeam
  editions: [Server, Monitor, Monitoring, Reporter, Reporting]
  lowest: 6
veeam-backup-for-microsoft-365:
  title: Veeam Backup for Microsoft 365
  vendor: Veeam
  names: [Veeam Backup for Microsoft Office 365, Veeam Backup for Office 365, Veeam Backup for M365]
  lowest: 1
zabbix:
  title: Zabbix
  vendor: Zabbix
  editions: [Server, Proxy, Agent]
  packages: [zabbix-server-mysql, zabbix-server-pgsql, zabbix-proxy-mysql, zabbix-proxy-pgsql, zabbix-proxy-sqlite#, zabbix-agent, zabbix-agent#]
  lowest: 3
grafana:
  title: Grafana
  vendor: Grafana Labs
  names: [GrafanaOSS, GrafanaEnterprise]
  editions: [OSS, Enterprise, Server]
  packages: [grafana]
  vendor_packages: [grafana-enterprise]
  lowest: 2
splunk:
  title: Splunk
  vendor: Splunk
  editions: [Enterprise]
  vendor_packages: [splunk]
  lowest: 4
graylog:
  title: Graylog
  vendor: Graylog
  editions: [Server, Open, Enterprise]
  vendor_packages: [graylog-server, graylog-enterprise]
  lowest: 1
checkmk:
  title: Checkmk
  vendor: Checkmk
  names: [Check MK]
  editions: [Raw, Enterprise, Cloud, Server]
  lowest: 1.2

# Platforms
gitlab:
  title: GitLab
  vendor: GitLab
  editions: [CE, EE, Community, Enterprise, Omnibus, Server]
  vendor_packages: [gitlab-ce, gitlab-ee]
  lowest: 7
jenkins:
  title: Jenkins
  vendor: the Jenkins project
  editions: [CI, Server]
  vendor_packages: [jenkins]
  lowest: 1.300
jira-software:
  title: Jira
  vendor: Atlassian
  vendor_words: [Atlassian]
  editions: [Software, Core, Server, Data Center]
  lowest: 4
confluence:
  title: Confluence
  vendor: Atlassian
  vendor_words: [Atlassian]
  editions: [Server, Data Center]
  lowest: 3
nexus:
  title: Nexus Repository
  vendor: Sonatype
  names: [Sonatype Nexus]  # "Nexus" alone is also Cisco's switch.
  vendor_words: [Sonatype]
  editions: [Manager, OSS, Pro, Community]
  vendor_packages: [nexus-repository-manager]
  lowest: 2
keycloak:
  title: Keycloak
  vendor: the Keycloak project
  lowest: 1
hashicorp-vault:
  title: HashiCorp Vault
  vendor: HashiCorp
  ordinary_names: [Vault]
  editions: [Enterprise, Community]
  vendor_packages: [vault, vault-enterprise]
  lowest: 0.6
consul:
  title: HashiCorp Consul
  vendor: HashiCorp
  ordinary_names: [Consul]
  editions: [Enterprise, Community]
  packages: [consul]
  vendor_packages: [consul-enterprise]
  lowest: 0.6
docker-engine:
  title: Docker Engine
  vendor: Docker
  names: [Docker]
  editions: [CE, Community]
  packages: [docker, docker.io, moby-engine]
  vendor_packages: [docker-ce]
  lowest: 17  # Docker 4 is Docker Desktop.
kubernetes:
  title: Kubernetes
  vendor: the Kubernetes project
  names: [k8s]
  vendor_packages: [kubelet]
  lowest: 1
nextcloud:
  title: Nextcloud
  vendor: Nextcloud
  editions: [Server]
  lowest: 9  # The desktop client has the same name, and lower numbers.
citrix-vad:
  title: Citrix Virtual Apps and Desktops
  vendor: Citrix
  names: [CVAD, Citrix Virtual Apps, Citrix Virtual Desktops, XenApp, XenDesktop]
  vendor_words: [Citrix]
  editions: [Virtual Delivery Agent, VDA]
  lowest: 7.6  # The 7 of "Citrix Virtual Apps and Desktops 7 2402" is part of the name.
office:
  title: Microsoft Office
  vendor: Microsoft
  names: [Office]
  vendor_words: [MS]
  editions: [Professional Plus, ProPlus, Pro, Standard, Enterprise, Home and Business, Student, LTSC]
  lowest: 2000

# Appliances
fortios:
  title: FortiOS
  vendor: Fortinet
  vendor_words: [Fortinet, FortiGate]
  editions: [GA, M, F]  # "FortiOS v7.2.8 build1639 (GA.M)"
  lowest: 4
  is_appliance: true
pan-os:
  title: PAN-OS
  vendor: Palo Alto Networks
  names: [PANOS]
  vendor_words: [Palo Alto Networks]
  lowest: 4
  is_appliance: true
big-ip:
  title: BIG-IP
  vendor: F5
  names: [BIGIP, TMOS]
  vendor_words: [F5, Networks]
  editions: [LTM, TMOS, VE]
  lowest: 9
  is_appliance: true
netapp-ontap:
  title: ONTAP
  vendor: NetApp
  ordinary_names: [NetApp]  # "NetApp Release 9.13.1P8"
  vendor_words: [NetApp, Clustered Data]
  lowest: 7
  is_appliance: true
cisco-ios-xe:
  title: Cisco IOS XE
  vendor: Cisco
  names: [IOS XE, IOSXE]
  vendor_words: [Cisco]
  editions: [Software]
  lowest: 3
  is_appliance: true
vmware-vcenter:
  title: VMware vCenter Server
  vendor: Broadcom
  names: [vCenter Server, vCenter, VCSA]
  vendor_words: [VMware, Broadcom]
  editions: [Appliance, U1, U2, U3]
  lowest: 4
  is_appliance: true
proxmox-backup-server:
  title: Proxmox Backup Server
  vendor: Proxmox
  vendor_packages: [proxmox-backup-server]
  lowest: 1
  is_appliance: true
