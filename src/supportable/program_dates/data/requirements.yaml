# What a release needs, and what changes with it. This file is written by hand. Products have their ids in products.yaml or
# generated-products.yaml. Each entry holds from its release on, until the next. A release before the first has no known need.

# The products that provide each runtime, in the same numbers.
runtimes:
  Java:
    - java
    - openjdk
    - oracle-jdk
    - eclipse-temurin
    - amazon-corretto
    - azul-zulu
    - microsoft-build-of-openjdk
    - alibaba-dragonwell
    - bellsoft-liberica
    - graalvm-ce
    - ibm-semeru
    - openjdk-builds-from-oracle
    - oracle-graalvm
    - red-hat-build-of-openjdk
    - sapmachine

# Servers that bring no runtime of their own. `at_least` has the runtime's lowest release by the server's release.
needs:
  tomcat:
    runtime: Java
    at_least: {6: 5, 7: 6, 8: 7, 9: 8, 10.1: 11, 11: 17}
    source: https://endoflife.date/tomcat  # `minJavaVersion`, commit d57e334d36b2
  red-hat-jboss-eap:
    runtime: Java
    at_least: {7.1: 8, 8: 11, 8.1: 17}
    # Red Hat's list of supported configurations was not read. These are the requirements of its quickstarts for each release:
    # shared-doc/attributes.adoc, commits bc3a2afd3, c6eaf83e8 and 6e672f25a.
    source: https://github.com/jboss-developer/jboss-eap-quickstarts
  jenkins:
    runtime: Java
    at_least: {1.612: 7, 2.54: 8, 2.357: 11, 2.463: 17, 2.545: 21}  # The weekly releases; an LTS release has the numbers of one.
    source: https://www.jenkins.io/doc/book/platform-information/support-policy-java/  # jenkins.io, commit 85725ee566fc
  apache-kafka:
    runtime: Java
    at_least: {3: 8, 4: 17}  # For brokers. Clients need less.
    source: https://kafka.apache.org/documentation.html#upgrade_4_0_0  # As the announcement of 4.0.0 sums it up, 2025-03-18
  apache-activemq:
    runtime: Java
    at_least: {5.16: 8, 5.17: 11, 6: 17}
    source: https://activemq.apache.org/components/classic/download/  # activemq-website, commit ccdcbf83fe63
  solr:
    runtime: Java
    at_least: {7.3: 8, 9: 11, 10: 21}
    source: https://solr.apache.org/guide/solr/latest/deployment-guide/system-requirements.html  # Commit 443ca71ac899, and the page of 7.3
  keycloak:
    runtime: Java
    at_least: {22: 17}
    source: https://www.keycloak.org/server/supported-configurations  # Commit 31fd74f3f3d1, and the release notes of 22.0.0
  spring-boot:
    runtime: Java
    at_least: {1.5: 6, 2: 8, 3: 17}
    source: https://endoflife.date/spring-boot  # `supportedJavaVersions`, commit d57e334d36b2

# Applications that a much newer release of their runtime may break, with the sources. One that ends soon is upgraded with its runtime.
# They have no entry in `needs`: a name such as `Zabbix 7.0` may be that of an agent, which needs no PHP.
runs_on:
  php:
    zabbix: https://www.zabbix.com/documentation/7.2/en/manual/installation/frontend  # It gives only the lowest release.
    # `supportedPhpVersions`, commit d57e334d36b2
    wordpress: https://endoflife.date/wordpress
    moodle: https://endoflife.date/moodle
    typo3: https://endoflife.date/typo3
    magento: https://endoflife.date/magento
    shopware: https://endoflife.date/shopware
    kirby: https://endoflife.date/kirby
    statamic: https://endoflife.date/statamic
    laravel: https://endoflife.date/laravel
    cakephp: https://endoflife.date/cakephp

# The order of the steps that are due together: what others run on comes first. Any other product is an application, and comes last.
# This is our own classification.
categories:
  runtime: [dotnet, dotnetfx, nodejs, php, python, ruby, perl, erlang, powershell,
    java, openjdk, oracle-jdk, eclipse-temurin, amazon-corretto, azul-zulu, microsoft-build-of-openjdk, alibaba-dragonwell, bellsoft-liberica,
    graalvm-ce, ibm-semeru, openjdk-builds-from-oracle, oracle-graalvm, red-hat-build-of-openjdk, sapmachine]
  database: [postgresql, mysql, mariadb, sql-server, oracle-database, mongodb, redis, valkey, memcached, elasticsearch, opensearch, solr,
    apache-cassandra, apache-couchdb, couchbase-server, clickhouse, influxdb, neo4j, etcd, consul, zookeeper]
  server: [apache-http-server, nginx, caddy, haproxy, traefik, varnish, squid, tomcat, eclipse-jetty, red-hat-jboss-eap, postfix, exim,
    dovecot, bind-9, samba, openvpn, rabbitmq, apache-kafka, apache-activemq, ibm-mq, containerd, docker-engine, podman]

# A distribution's own tools need its release of these, so another is installed beside that.
installed_beside: [python, ruby, perl]

# Those of the packs' `system_roles` that leave nothing to move to a new machine, in lower case.
roles_without_data: [windows powershell]

# The vendors' upgrade paths. A step names the `stops` that it passes, and adds what the entry `says`. Without `stops`, it always says that.
# `covers` is the newest release that the source of the stops knows. A step to a later one says that there may be more.
paths:
  mongodb:
    stops: [3.6, 4.0, 4.2, 4.4, 5.0, 6.0, 7.0, 8.0]
    covers: 8
    says: Raise `featureCompatibilityVersion` after each.
    source: https://www.mongodb.com/docs/v8.3/release-notes/7.0-upgrade-standalone/  # The guide of each major release says the same.
  elasticsearch:
    stops: &elastic_stops [6.8, 7.17, 8.19]
    covers: 9
    says: Run the Upgrade Assistant before each major upgrade.
    source: https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/upgrade-717  # And "Upgrade Elasticsearch" of 7.17
  kibana:
    stops: *elastic_stops
    covers: 9
    says: It must have the version of Elasticsearch, so take both through each stop together, Elasticsearch first.
    source: https://elastic.co/guide/en/elastic-stack/8.7/installing-elastic-stack.html
  logstash:
    stops: *elastic_stops  # The last release of each major one.
    covers: 9
    says: No major release may be skipped.
    source: https://elastic.co/docs/reference/logstash/upgrading-minor-versions
  rabbitmq:
    stops: [3.8, 3.9, 3.10, 3.11, 3.12, 3.13, 4.2]
    covers: 4.3  # rabbitmq-server, release-notes/4.3.0.md, commit 053f04d64c3c
    says: Enable all stable feature flags before each upgrade, and check which Erlang it needs.
    source: https://www.rabbitmq.com/docs/upgrade  # rabbitmq-website, commit 0806ddadac0f
  gitlab:
    says: Go through each required upgrade stop, of which a major release has several, and let the background migrations finish at each.
    source: https://github.com/gitlabhq/gitlabhq/blob/07a952456851/doc/update/upgrade_paths.md
  consul:
    says: One upgrade may advance by at most two releases, such as from 1.12 to 1.14, unless HashiCorp has instructions for a longer one.
    source: https://developer.hashicorp.com/consul/docs/upgrade/instructions
  nextcloud:
    says: No major release may be skipped, so upgrade to each in turn.
    source: https://endoflife.date/nextcloud  # Commit d57e334d36b2
  apache-cassandra:
    says: No major release may be skipped.
    source: https://endoflife.date/apache-cassandra  # Commit d57e334d36b2
  kubernetes:
    says: No minor release may be skipped, so upgrade to each in turn.
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade
  graylog:
    says: Go through each minor release in turn, so that its migrations run.
    source: https://github.com/Graylog2/documentation/blob/master/pages/upgrade.rst
  checkmk:
    says: No major release may be skipped, so upgrade to the latest patch of each in turn.
    source: https://github.com/Checkmk/checkmk-docs/commit/6e0f597e  # src/onprem/de/update.asciidoc

# What a plan warns of, if a step leads from before a release to that release or a later one. Without a `release`, of each step.
warnings:
  apache-kafka:
    - release: 4
      says: Kafka 4 has no ZooKeeper mode. If you use that, migrate to KRaft first, on a release 3; Kafka then no longer needs ZooKeeper. With KRaft before 3.3, go through 3.9.
      source: https://kafka.apache.org/43/getting-started/upgrade/
  elasticsearch:
    - release: 8
      says: Reindex any indices that were created in 6.x, before you upgrade to 8.
      source: https://elastic.co/guide/en/elasticsearch/reference/8.19/reindex-upgrade.html
    - release: 9
      says: Run the Upgrade Assistant, and reindex the indices and data streams that were created in 7.x, before you upgrade to 9.
      source: https://www.elastic.co/docs/deploy-manage/upgrade/prepare-to-upgrade
  dotnet:
    - says: An application does not move to a new major release by itself. Retarget each, and keep the old runtime installed until then.
      source: https://learn.microsoft.com/dotnet/core/versions/selection  # dotnet/docs, commit 0102d86075d6
  tomcat:
    - release: 10
      says: From Tomcat 10, applications must use `jakarta.*` in place of `javax.*`. Change their code, or convert them with Apache's migration tool.
      source: https://tomcat.apache.org/download-10.cgi
    - release: 10
      says: >-
        To keep `javax.*`, use Tomcat 9.1, which Apache has announced as the successor of 9.0, with releases until 31 December 2030.
        A Linux distribution's package has its own end: write `Tomcat 9 (distribution's package)` if you run that.
      source: https://tomcat.apache.org/tomcat-9.0.x-eos.html
  red-hat-jboss-eap:
    - release: 8
      says: From JBoss EAP 8, applications must use `jakarta.*` in place of `javax.*`. Change their code first.
      source: https://developers.redhat.com/articles/2022/06/24/road-jboss-eap-8
