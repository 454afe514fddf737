# The other products of endoflife.date, with the keys of products.yaml. `make dates` writes this file, with .ci/dates/overlay.yaml.
adonisjs:
  title: AdonisJS
  vendor: the AdonisJS team
  names: [adonis]
  packages: [adonisjs]
  is_only_named: true
akeneo-pim:
  title: Akeneo PIM
  vendor: the Akeneo PIM team
  vendor_words: [akeneo]
  packages: [akeneo-pim]
alibaba-dragonwell:
  title: Alibaba Dragonwell
  vendor: Alibaba
  names: [dragonwell]
  vendor_words: [Alibaba]
  packages: [jdk#-dragonwell-extended, jdk#-dragonwell-standard]
alpine-linux:
  title: Alpine Linux
  vendor: the Alpine Linux team
  names: [alpine, alpinelinux]
  vendor_words: [alpinelinux]
  is_appliance: true
  is_only_named: true
amazon-cdk:
  title: Amazon CDK
  vendor: Amazon
  vendor_words: [Amazon]
  packages: [aws-cdk]
  is_only_named: true
android:
  title: Android OS
  vendor: Google
  names: [android, aosp, androidos]
  vendor_words: [Google]
  is_appliance: true
  is_only_named: true
angular:
  title: Angular
  vendor: Google
  vendor_words: [Google, angular]
  packages: [angular]
  is_only_named: true
angularjs:
  title: AngularJS
  vendor: Google
  names: [angular js]
  vendor_words: [Google]
  packages: [angular.js]
  is_only_named: true
ansible:
  title: Ansible
  vendor: Red Hat
  vendor_words: [Red Hat, redhat]
  packages: [ansible]
  is_only_named: true
ansible-core:
  title: Ansible-core
  vendor: Red Hat
  names: [Ansible]
  vendor_words: [Red Hat, redhat, ansible]
  packages: [ansible-core]
  is_only_named: true
antix-linux:
  title: antiX Linux
  vendor: the antiX Linux team
  names: [antix, antixlinux]
  vendor_words: [antixlinux]
  is_appliance: true
  is_only_named: true
apache-airflow:
  title: Apache Airflow
  vendor: Apache
  ordinary_names: [airflow]
  vendor_words: [Apache]
  packages: [apache-airflow]
  is_only_named: true
apache-ant:
  title: Apache Ant
  vendor: Apache
  ordinary_names: [ant]
  vendor_words: [Apache]
  packages: [ant]
  is_only_named: true
apache-apisix:
  title: Apache APISIX
  vendor: Apache
  names: [apisix]
  vendor_words: [Apache]
  packages: [apache-apisix]
apache-artemis:
  title: Apache Artemis
  vendor: Apache
  names: [apache activemq artemis, activemq artemis]
  vendor_words: [Apache]
  packages: [activemq-artemis]
apache-camel:
  title: Apache Camel
  vendor: Apache
  names: [camel lang]
  ordinary_names: [camel]
  vendor_words: [Apache]
  packages: [apache-camel]
  is_only_named: true
apache-celeborn:
  title: Apache Celeborn
  vendor: Apache
  names: [celeborn]
  vendor_words: [Apache]
  packages: [celeborn]
apache-couchdb:
  title: Apache CouchDB
  vendor: Apache
  names: [couchdb]
  vendor_words: [Apache]
  packages: [couchdb]
apache-flink:
  title: Apache Flink
  vendor: Apache
  names: [flink]
  vendor_words: [Apache]
  packages: [flink]
apache-groovy:
  title: Apache Groovy
  vendor: Apache
  names: [groovy lang]
  ordinary_names: [groovy]
  vendor_words: [Apache]
  packages: [groovy]
apache-hadoop:
  title: Apache Hadoop
  vendor: Apache
  names: [hadoop]
  vendor_words: [Apache, cloudera]
  packages: [hadoop]
apache-hop:
  title: Apache Hop
  vendor: Apache
  ordinary_names: [hop]
  vendor_words: [Apache]
  packages: [apache-hop]
  is_only_named: true
apache-lucene:
  title: Apache Lucene
  vendor: Apache
  names: [lucene]
  vendor_words: [Apache]
  packages: [apache-lucene]
  is_only_named: true
apache-maven:
  title: Apache Maven
  vendor: Apache
  ordinary_names: [mvn, maven]
  vendor_words: [Apache]
  packages: [maven, maven-shared-utils]
  is_only_named: true
apache-nifi:
  title: Apache NiFi
  vendor: Apache
  names: [nifi]
  vendor_words: [Apache]
  packages: [nifi]
apache-pulsar:
  title: Apache Pulsar
  vendor: Apache
  ordinary_names: [pulsar]
  vendor_words: [Apache]
  packages: [apache-pulsar]
apache-spark:
  title: Apache Spark
  vendor: Apache
  ordinary_names: [spark]
  vendor_words: [Apache]
  packages: [apache-spark]
apache-struts:
  title: Apache Struts
  vendor: Apache
  ordinary_names: [struts]
  vendor_words: [Apache]
  packages: [struts]
  is_only_named: true
apache-subversion:
  title: Apache Subversion
  vendor: Apache
  names: [subversion]
  ordinary_names: [svn]
  vendor_words: [Apache]
  packages: [subversion]
  is_only_named: true
api-platform:
  title: API Platform
  vendor: the API Platform team
  vendor_words: [api-platform]
  packages: [api-platform]
  is_only_named: true
apple-tvos:
  title: Apple tvOS
  vendor: Apple
  names: [tvos]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
arangodb:
  title: ArangoDB
  vendor: the ArangoDB team
  vendor_words: [arangodb]
  packages: [arangodb]
argo-cd:
  title: Argo CD
  vendor: the Argo CD team
  names: [argocd]
  ordinary_names: [argo]
  packages: [argocd]
argo-workflows:
  title: Argo Workflows
  vendor: the Argo Workflows team
  packages: [argo-workflows]
artifactory:
  title: Artifactory
  vendor: the Artifactory team
  vendor_words: [jfrog]
authentik:
  title: authentik
  vendor: the authentik team
  vendor_words: [goauthentik]
  packages: [authentik]
azure-devops-server:
  title: Azure DevOps Server
  vendor: Microsoft
  names: [tfs, azure devops, team foundation server]
  vendor_words: [Microsoft]
backdrop:
  title: Backdrop (software)
  vendor: the Backdrop team
  ordinary_names: [Backdrop]
  vendor_words: [backdropcms]
  packages: [backdrop]
bamboo:
  title: Atlassian Bamboo
  vendor: Atlassian
  ordinary_names: [Bamboo]
  vendor_words: [Atlassian]
bazel:
  title: Bazel
  vendor: Google
  vendor_words: [Google]
  packages: [bazel]
  is_only_named: true
beats:
  title: Elastic Beats
  vendor: Elastic
  names: [filebeat, metricbeat, packetbeat, winlogbeat, auditbeat, functionbeat]
  ordinary_names: [beats, heartbeat]
  vendor_words: [Elastic]
  packages: [filebeat]
behat:
  title: Behat
  vendor: the Behat team
  packages: [behat]
  is_only_named: true
bellsoft-liberica:
  title: Bellsoft Liberica JDK
  vendor: BellSoft
  names: [bellsoft liberica, liberica]
  vendor_words: [BellSoft]
  packages: [liberica-jdk-#-full, liberica-jdk-#, liberica-jdk-#-lite, liberica-jdk-full, liberica-jre-#]
bigbluebutton:
  title: BigBlueButton
  vendor: the BigBlueButton team
  ordinary_names: [bbb]
  vendor_words: [bigbluebutton]
  packages: [bigbluebutton]
bind-9:
  title: BIND
  vendor: ISC
  names: [BIND 9]
  vendor_words: [ISC]
  packages: [bind]
bitbucket:
  title: Bitbucket
  vendor: Atlassian
  names: [atlassian bitbucket]
  vendor_words: [Atlassian]
bitcoin-core:
  title: Bitcoin Core
  vendor: the Bitcoin Core team
  packages: [bitcoin-core]
blender:
  title: Blender (software)
  vendor: the Blender team
  ordinary_names: [Blender]
  vendor_words: [blender]
  packages: [blender]
  is_only_named: true
bootstrap:
  title: Bootstrap (software)
  vendor: the Bootstrap team
  ordinary_names: [Bootstrap]
  packages: [bootstrap]
  is_only_named: true
boundary:
  title: Hashicorp Boundary
  vendor: HashiCorp
  ordinary_names: [boundary]
  vendor_words: [HashiCorp]
  packages: [boundary]
bun:
  title: Bun (software)
  vendor: the Bun team
  ordinary_names: [Bun]
  packages: [bun]
  is_only_named: true
cachet:
  title: Cachet (software)
  vendor: the Cachet team
  ordinary_names: [Cachet]
  packages: [cachet]
caddy:
  title: Caddy (software)
  vendor: the Caddy team
  ordinary_names: [Caddy]
  vendor_words: [caddyserver]
  packages: [caddy]
cakephp:
  title: CakePHP
  vendor: the CakePHP team
  names: [cake php]
  ordinary_names: [cake]
  vendor_words: [cakephp, cakefoundation]
  packages: [cakephp]
  is_only_named: true
calico:
  title: Calico (software)
  vendor: the Calico team
  ordinary_names: [Calico]
  vendor_words: [projectcalico]
  packages: [calico]
centreon:
  title: Centreon
  vendor: the Centreon team
  vendor_words: [centreon]
  packages: [centreon]
cert-manager:
  title: cert-manager
  vendor: the cert-manager team
  packages: [cert-manager]
  is_only_named: true
cfengine:
  title: CFEngine
  vendor: the CFEngine team
  vendor_words: [gnu]
  packages: [cfengine]
  is_only_named: true
chef-infra-client:
  title: Chef Infra Client
  vendor: Progress
  names: [chef client]
  vendor_words: [Progress, chef]
  packages: [chef-client, chef-infra]
  is_only_named: true
chef-infra-server:
  title: Chef Infra Server
  vendor: Progress
  names: [chef server]
  vendor_words: [Progress]
  packages: [chef-server]
chef-inspec:
  title: Chef InSpec
  vendor: Progress
  vendor_words: [Progress, chef]
  packages: [inspec]
  is_only_named: true
chef-supermarket:
  title: Chef Supermarket
  vendor: Progress
  vendor_words: [Progress]
  packages: [chef-supermarket]
chef-workstation:
  title: Chef Workstation
  vendor: Progress
  vendor_words: [Progress]
  packages: [chef-workstation]
  is_only_named: true
chrome:
  title: Google Chrome
  vendor: Google
  names: [chrome]
  vendor_words: [Google]
  packages: [google-chrome]
  is_only_named: true
cilium:
  title: Cilium
  vendor: the Cilium team
  vendor_words: [cilium]
  packages: [cilium]
ckeditor:
  title: CKEditor
  vendor: the CKEditor team
  vendor_words: [ckeditor]
  packages: [ckeditor]
  is_only_named: true
clamav:
  title: ClamAV
  vendor: the ClamAV team
  vendor_words: [clamav, cisco, clam_anti-virus]
  packages: [clamav]
  is_only_named: true
clickhouse:
  title: ClickHouse
  vendor: the ClickHouse team
  packages: [clickhouse]
cloud-sql-auth-proxy:
  title: Cloud SQL Auth Proxy
  vendor: Google
  names: [cloud sql proxy]
  vendor_words: [Google]
  packages: [cloud-sql-auth-proxy]
  is_only_named: true
cnspec:
  title: cnspec
  vendor: the cnspec team
  vendor_words: [cnspec]
  packages: [cnspec]
  is_only_named: true
cockroachdb:
  title: CockroachDB
  vendor: the CockroachDB team
  names: [crdb]
  ordinary_names: [cockroach]
  packages: [cockroachdb]
coder:
  title: Coder (software)
  vendor: the Coder team
  ordinary_names: [Coder]
  vendor_words: [coder]
  packages: [coder]
commvault:
  title: Commvault
  vendor: the Commvault team
  names: [commvault backup]
  vendor_words: [commvault]
  is_only_named: true
composer:
  title: Composer (software)
  vendor: the Composer team
  ordinary_names: [Composer]
  vendor_words: [getcomposer]
  packages: [composer]
  is_only_named: true
concrete-cms:
  title: Concrete CMS
  vendor: the Concrete CMS team
  ordinary_names: [concrete]
  vendor_words: [concretecms]
  packages: [concrete-cms]
containerd:
  title: containerd
  vendor: the containerd team
  vendor_words: [linuxfoundation]
  packages: [containerd]
  is_only_named: true
contao:
  title: Contao
  vendor: the Contao team
  vendor_words: [contao]
  packages: [contao]
contour:
  title: Contour (software)
  vendor: the Contour team
  ordinary_names: [Contour]
  vendor_words: [projectcontour]
  packages: [contour]
controlm:
  title: Control-M
  vendor: the Control-M team
  names: [controlm, bmccontrolm, ctrlm]
  vendor_words: [bmc]
couchbase-server:
  title: Couchbase Server
  vendor: the Couchbase Server team
  names: [couchbase]
  vendor_words: [couchbase]
  packages: [couchbase-server-community]
craft-cms:
  title: Craft CMS
  vendor: the Craft CMS team
  names: [craftcms]
  ordinary_names: [craft]
  vendor_words: [craftcms]
  packages: [craft-cms]
dapr:
  title: Dapr
  vendor: the Dapr team
  packages: [dapr]
dbt-core:
  title: dbt Core
  vendor: the dbt Core team
  ordinary_names: [dbt]
  packages: [dbt-core]
  is_only_named: true
dce:
  title: DaoCloud Enterprise
  vendor: the DaoCloud Enterprise team
  packages: [dce]
deno:
  title: Deno
  vendor: the Deno team
  vendor_words: [deno]
  packages: [deno]
  is_only_named: true
dependency-track:
  title: Dependency-Track
  vendor: the Dependency-Track team
  names: [dependencytrack]
  vendor_words: [owasp]
  packages: [dependency-track]
devuan: {title: Devuan, vendor: the Devuan team, is_appliance: true, is_only_named: true}
discourse:
  title: Discourse (software)
  vendor: the Discourse team
  ordinary_names: [Discourse]
  vendor_words: [discourse]
  packages: [discourse]
django:
  title: Django
  vendor: the Django team
  vendor_words: [djangoproject]
  packages: [django]
  is_only_named: true
dovecot:
  title: Dovecot
  vendor: the Dovecot team
  vendor_words: [dovecot]
  packages: [dovecot]
dropwizard:
  title: Dropwizard
  vendor: the Dropwizard team
  packages: [dropwizard]
  is_only_named: true
drupal:
  title: Drupal
  vendor: the Drupal team
  vendor_words: [drupal]
  packages: [drupal]
drush:
  title: Drush
  vendor: the Drush team
  packages: [drush]
  is_only_named: true
duckdb:
  title: DuckDB
  vendor: the DuckDB team
  vendor_words: [duckdb]
  packages: [duckdb]
  is_only_named: true
eclipse-jetty:
  title: Eclipse Jetty
  vendor: Eclipse
  names: [jetty]
  vendor_words: [Eclipse]
  packages: [jetty]
electron:
  title: Electron (software)
  vendor: the Electron team
  ordinary_names: [Electron]
  vendor_words: [electronjs]
  packages: [electron]
  is_only_named: true
elixir:
  title: Elixir (software)
  vendor: the Elixir team
  ordinary_names: [Elixir]
  packages: [elixir]
emberjs:
  title: Ember.js
  vendor: the Ember.js team
  names: [emberjs]
  ordinary_names: [Ember]
  vendor_words: [emberjs]
  packages: [emberjs]
  is_only_named: true
envoy:
  title: Envoy Proxy
  vendor: the Envoy Proxy team
  ordinary_names: [Envoy]
  vendor_words: [envoyproxy]
  packages: [envoy-proxy]
eslint:
  title: ESLint
  vendor: the ESLint team
  vendor_words: [openjsf]
  packages: [eslint]
  is_only_named: true
etcd:
  title: etcd
  vendor: the etcd team
  packages: [etcd]
eurolinux:
  title: EuroLinux
  vendor: the EuroLinux team
  vendor_words: [eurolinux]
  is_appliance: true
  is_only_named: true
exim:
  title: Exim
  vendor: the Exim team
  vendor_words: [exim]
  packages: [exim]
express:
  title: Express (software)
  vendor: the Express team
  ordinary_names: [Express]
  vendor_words: [openjsf]
  packages: [express]
  is_only_named: true
external-dns:
  title: ExternalDNS
  vendor: the ExternalDNS team
  names: [external dns]
  packages: [external-dns]
fedora:
  title: Fedora Linux
  vendor: the Fedora Linux team
  names: [fedora]
  vendor_words: [fedoraproject]
  editions: [Server, Workstation]
  is_appliance: true
  is_only_named: true
ffmpeg:
  title: FFmpeg
  vendor: the FFmpeg team
  vendor_words: [ffmpeg]
  packages: [ffmpeg]
  is_only_named: true
filemaker:
  title: FileMaker Platform
  vendor: the FileMaker Platform team
  names: [filemaker]
  is_only_named: true
firefox:
  title: Firefox
  vendor: Mozilla
  vendor_words: [Mozilla]
  packages: [firefox, firefox-esr]
  is_only_named: true
fluent-bit:
  title: Fluent Bit
  vendor: the Fluent Bit team
  names: [fluentbit]
  packages: [fluent-bit]
flux:
  title: Flux (software)
  vendor: the Flux team
  names: [flux2, fluxcd]
  ordinary_names: [Flux]
  vendor_words: [fluxcd]
  packages: [fluxcd]
font-awesome:
  title: Font Awesome
  vendor: the Font Awesome team
  names: [fontawesome]
  vendor_words: [fontawesome]
  packages: [font-awesome]
  is_only_named: true
foreman:
  title: Foreman (software)
  vendor: the Foreman team
  names: [theforeman, the foreman]
  ordinary_names: [Foreman]
  vendor_words: [theforeman]
  packages: [foreman]
forgejo:
  title: Forgejo
  vendor: the Forgejo team
  vendor_words: [forgejo]
  packages: [forgejo]
foundationdb:
  title: FoundationDB
  vendor: Apple
  vendor_words: [Apple]
  packages: [foundationdb]
freebsd:
  title: FreeBSD
  vendor: the FreeBSD team
  vendor_words: [freebsd]
  is_appliance: true
  is_only_named: true
freedesktop-sdk:
  title: Freedesktop SDK
  vendor: the Freedesktop SDK team
  packages: [freedesktop-sdk]
  is_only_named: true
gatekeeper:
  title: Gatekeeper (software)
  vendor: the Gatekeeper team
  ordinary_names: [Gatekeeper]
  vendor_words: [openpolicyagent]
  packages: [gatekeeper]
geoserver:
  title: GeoServer
  vendor: the GeoServer team
  packages: [geoserver]
gerrit:
  title: Gerrit (software)
  vendor: the Gerrit team
  ordinary_names: [Gerrit]
  vendor_words: [google]
  packages: [gerrit]
ghc:
  title: Glasgow Haskell Compiler (GHC)
  vendor: the Glasgow Haskell Compiler (GHC) team
  names: [haskell]
  ordinary_names: [ghc]
  packages: [ghc]
git:
  title: Git
  vendor: the Git team
  vendor_words: [git-scm, git]
  packages: [git]
  is_only_named: true
gitlab-runner:
  title: GitLab Runner
  vendor: GitLab
  vendor_words: [GitLab]
  packages: [gitlab-runner]
gleam:
  title: Gleam (software)
  vendor: the Gleam team
  ordinary_names: [Gleam]
  packages: [gleam]
go:
  title: Golang
  vendor: Google
  ordinary_names: [Go]
  vendor_words: [Google, golang]
  packages: [go]
goaccess:
  title: GoAccess
  vendor: the GoAccess team
  packages: [goaccess]
  is_only_named: true
godot:
  title: Godot
  vendor: the Godot team
  names: [godotengine]
  vendor_words: [godotengine]
  packages: [godot]
  is_only_named: true
gorilla:
  title: Gorilla Toolkit
  vendor: the Gorilla Toolkit team
  ordinary_names: [gorilla]
  packages: [gorilla]
  is_only_named: true
graalvm-ce:
  title: GraalVM Community Edition
  vendor: Oracle
  names: [graalvm ce]
  ordinary_names: [graalvm]
  vendor_words: [Oracle]
  packages: [graalvm]
gradle:
  title: Gradle
  vendor: the Gradle team
  vendor_words: [gradle]
  packages: [gradle]
  is_only_named: true
grafana-loki:
  title: Grafana Loki
  vendor: the Grafana Loki team
  ordinary_names: [loki]
  vendor_words: [grafana]
  packages: [grafana-loki]
grails:
  title: Apache Grails Framework
  vendor: Apache
  names: [grails framework, apache grails]
  ordinary_names: [grails]
  vendor_words: [Apache, apache, grails]
  packages: [grails]
  is_only_named: true
greenlight:
  title: Greenlight (software)
  vendor: the Greenlight team
  ordinary_names: [Greenlight]
  vendor_words: [bigbluebutton]
  packages: [greenlight]
grumphp:
  title: GrumPHP
  vendor: the GrumPHP team
  packages: [grumphp]
  is_only_named: true
grunt:
  title: Grunt (software)
  vendor: the Grunt team
  ordinary_names: [Grunt]
  vendor_words: [gruntjs]
  packages: [grunt]
  is_only_named: true
gstreamer:
  title: GStreamer
  vendor: the GStreamer team
  vendor_words: [gstreamer, gstreamer_project]
  packages: [gstreamer]
  is_only_named: true
guzzle:
  title: Guzzle (software)
  vendor: the Guzzle team
  ordinary_names: [Guzzle]
  vendor_words: [guzzlephp]
  packages: [guzzle]
  is_only_named: true
haproxy-ingress:
  title: N42 Gateway
  vendor: the N42 Gateway team
  names: [haproxy ingress]
  packages: [haproxy-ingress]
harbor:
  title: Harbor (software)
  vendor: the Harbor team
  ordinary_names: [Harbor]
  vendor_words: [linuxfoundation]
  packages: [harbor]
hashicorp-packer:
  title: Hashicorp Packer
  vendor: HashiCorp
  ordinary_names: [packer]
  vendor_words: [HashiCorp]
  packages: [packer]
hbase:
  title: Apache HBase
  vendor: Apache
  names: [hbase]
  vendor_words: [Apache]
  packages: [hbase]
hibernate-orm:
  title: Hibernate ORM
  vendor: the Hibernate ORM team
  ordinary_names: [hibernate]
  vendor_words: [hibernate]
  packages: [hibernate-orm]
  is_only_named: true
ibm-i:
  title: IBM i
  vendor: IBM
  names: [IBM iSeries, iseries, i series, ibmi, as400, os400, i5/OS]
  vendor_words: [IBM]
  is_appliance: true
  is_only_named: true
ibm-semeru:
  title: IBM Semeru Runtime
  vendor: IBM
  names: [ibm semeru, semeru]
  vendor_words: [IBM]
  packages: [ibm-semeru]
icinga:
  title: Icinga
  vendor: the Icinga team
  vendor_words: [icinga]
  packages: [icinga#, icinga]
icinga-web:
  title: Icinga Web
  vendor: the Icinga Web team
  names: [icingaweb]
  vendor_words: [icinga]
  packages: [icingaweb#]
idl:
  title: IDL (software)
  vendor: the IDL team
  ordinary_names: [IDL]
  packages: [idl]
ionic:
  title: Ionic Framework
  vendor: the Ionic Framework team
  ordinary_names: [ionic]
  packages: [ionic]
  is_only_named: true
ios:
  title: Apple iOS
  vendor: Apple
  ordinary_names: [ios]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
ipados:
  title: Apple iPadOS
  vendor: Apple
  names: [ipados]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
isc-dhcp:
  title: ISC DHCP
  vendor: the ISC DHCP team
  packages: [dhcp]
istio:
  title: Istio
  vendor: the Istio team
  vendor_words: [istio]
  packages: [istio, istioctl]
jaeger:
  title: Jaeger (software)
  vendor: the Jaeger team
  ordinary_names: [Jaeger]
  vendor_words: [linuxfoundation]
  packages: [jaeger]
  is_only_named: true
jekyll:
  title: Jekyll
  vendor: the Jekyll team
  vendor_words: [jekyllrb]
  packages: [jekyll]
  is_only_named: true
jfrog-xray:
  title: JFrog Xray
  vendor: the JFrog Xray team
  names: [artifactory xray]
  ordinary_names: [xray]
jhipster:
  title: JHipster
  vendor: the JHipster team
  vendor_words: [jhipster]
  packages: [jhipster]
  is_only_named: true
jira-service-management:
  title: Jira Service Management
  vendor: Atlassian
  names: [jira service desk]
  ordinary_names: [jsm]
  vendor_words: [Atlassian]
joomla:
  title: Joomla!
  vendor: the Joomla! team
  vendor_words: [joomla]
  packages: [joomla]
jquery:
  title: jQuery
  vendor: the jQuery team
  vendor_words: [jquery]
  packages: [jquery, js-jquery]
  is_only_named: true
jquery-ui:
  title: jQuery UI
  vendor: the jQuery UI team
  packages: [jquery-ui]
  is_only_named: true
jreleaser:
  title: JReleaser
  vendor: the JReleaser team
  packages: [jreleaser]
  is_only_named: true
jruby:
  title: JRuby
  vendor: the JRuby team
  packages: [jruby]
julia:
  title: Julia (software)
  vendor: the Julia team
  names: [julialang, julia lang]
  ordinary_names: [Julia]
  vendor_words: [julialang]
  packages: [julia]
karpenter:
  title: Karpenter
  vendor: the Karpenter team
  packages: [karpenter]
kde-plasma:
  title: KDE Plasma
  vendor: the KDE Plasma team
  names: [kdeplasma]
  vendor_words: [kde]
  packages: [kde-plasma]
  is_only_named: true
keda:
  title: KEDA
  vendor: the KEDA team
  packages: [keda]
kiali:
  title: Kiali
  vendor: the Kiali team
  packages: [kiali]
kirby:
  title: Kirby (software)
  vendor: the Kirby team
  names: [getkirby]
  ordinary_names: [Kirby]
  vendor_words: [getkirby]
  packages: [kirby]
knative:
  title: Knative
  vendor: the Knative team
  packages: [knative]
kong-gateway:
  title: Kong Gateway
  vendor: the Kong Gateway team
  names: [kong api gateway]
  ordinary_names: [kong]
  vendor_words: [konghq]
  packages: [kong-gateway]
kotlin:
  title: Kotlin
  vendor: JetBrains
  names: [kotlinlang]
  vendor_words: [JetBrains]
  packages: [kotlin]
kubernetes-csi-node-driver-registrar:
  title: Kubernetes CSI Node Driver Registrar
  vendor: the Kubernetes CSI Node Driver Registrar team
  names: [k8s csi node driver registrar, node driver registrar]
  packages: [kubernetes-csi-node-driver-registrar]
kubernetes-node-feature-discovery:
  title: Kubernetes Node Feature Discovery
  vendor: the Kubernetes Node Feature Discovery team
  names: [k8s node feature discovery, node feature discovery]
  packages: [kubernetes-node-feature-discovery]
kuma:
  title: Kuma (software)
  vendor: the Kuma team
  ordinary_names: [Kuma]
  packages: [kuma]
kyverno:
  title: Kyverno
  vendor: the Kyverno team
  packages: [kyverno]
laravel:
  title: Laravel
  vendor: the Laravel team
  vendor_words: [laravel]
  packages: [laravel]
  is_only_named: true
ldap-account-manager:
  title: LDAP Account Manager
  vendor: the LDAP Account Manager team
  names: [ldapaccountmanager]
  ordinary_names: [lam]
  vendor_words: [ldap-account-manager]
  packages: [ldap-account-manager]
libreoffice:
  title: LibreOffice
  vendor: the LibreOffice team
  vendor_words: [libreoffice]
  packages: [libreoffice]
  is_only_named: true
lineageos:
  title: LineageOS
  vendor: the LineageOS team
  ordinary_names: [lineage]
  vendor_words: [lineageos]
  is_appliance: true
  is_only_named: true
linuxmint:
  title: Linux Mint
  vendor: the Linux Mint team
  names: [linuxmint]
  vendor_words: [linuxmint]
  is_appliance: true
  is_only_named: true
liquibase:
  title: Liquibase
  vendor: the Liquibase team
  vendor_words: [liquibase]
  packages: [liquibase]
  is_only_named: true
liquibase-secure:
  title: Liquibase Secure
  vendor: the Liquibase Secure team
  names: [liquibase pro]
  packages: [liquibase-secure]
  is_only_named: true
livewire:
  title: Livewire
  vendor: the Livewire team
  packages: [livewire]
  is_only_named: true
log4j:
  title: Apache Log4j
  vendor: Apache
  names: [log4j]
  vendor_words: [Apache, apache]
  packages: [log#j]
  is_only_named: true
longhorn:
  title: Longhorn (software)
  vendor: the Longhorn team
  ordinary_names: [Longhorn]
  vendor_words: [linuxfoundation]
  packages: [longhorn]
looker:
  title: Google Looker
  vendor: Google
  ordinary_names: [Looker]
  vendor_words: [Google]
lua:
  title: Lua
  vendor: the Lua team
  vendor_words: [lua]
  packages: [lua]
macos:
  title: Apple macOS
  vendor: Apple
  names: [macos]
  ordinary_names: [mac]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
mageia:
  title: Mageia
  vendor: the Mageia team
  vendor_words: [mageia]
  is_appliance: true
  is_only_named: true
magento:
  title: Magento
  vendor: the Magento team
  names: [adobe commerce]
  vendor_words: [magento]
mandrel:
  title: Mandrel (software)
  vendor: the Mandrel team
  ordinary_names: [Mandrel]
  packages: [mandrel]
mastodon:
  title: Mastodon (software)
  vendor: the Mastodon team
  ordinary_names: [Mastodon]
  vendor_words: [joinmastodon]
  packages: [mastodon]
matomo:
  title: Matomo
  vendor: the Matomo team
  names: [piwik]
  vendor_words: [matomo]
  packages: [matomo]
mattermost:
  title: Mattermost
  vendor: the Mattermost team
  vendor_words: [mattermost]
  packages: [mattermost]
  is_only_named: true
mautic:
  title: Mautic
  vendor: the Mautic team
  packages: [mautic]
mediawiki:
  title: MediaWiki
  vendor: the MediaWiki team
  vendor_words: [mediawiki]
  packages: [mediawiki]
meilisearch:
  title: Meilisearch
  vendor: the Meilisearch team
  packages: [meilisearch]
memcached:
  title: Memcached
  vendor: the Memcached team
  vendor_words: [memcached]
  packages: [memcached]
metabase:
  title: Metabase
  vendor: the Metabase team
  vendor_words: [metabase]
  packages: [metabase]
metallb:
  title: MetalLB
  vendor: the MetalLB team
  packages: [metallb]
micronaut:
  title: Micronaut Framework
  vendor: the Micronaut Framework team
  names: [micronaut]
  packages: [micronaut]
  is_only_named: true
moodle:
  title: Moodle
  vendor: the Moodle team
  vendor_words: [moodle]
  packages: [moodle]
mxlinux:
  title: MX Linux
  vendor: the MX Linux team
  names: [mxlinux]
  is_appliance: true
  is_only_named: true
neo4j:
  title: Neo4j
  vendor: the Neo4j team
  packages: [neo4j]
neos:
  title: Neos (software)
  vendor: the Neos team
  names: [neoscms]
  ordinary_names: [Neos]
  vendor_words: [neos]
  packages: [neos]
nestjs:
  title: NestJS
  vendor: the NestJS team
  ordinary_names: [nest]
  packages: [nestjs]
  is_only_named: true
netbackup-appliance-os:
  title: NetBackup Appliance OS
  vendor: Veritas
  vendor_words: [Veritas]
  is_appliance: true
  is_only_named: true
netbsd:
  title: NetBSD
  vendor: the NetBSD team
  vendor_words: [netbsd]
  is_appliance: true
  is_only_named: true
nextjs:
  title: Next.js
  vendor: the Next.js team
  names: [nextjs, nextdotjs]
  packages: [nextjs]
  is_only_named: true
nix:
  title: nix (software)
  vendor: the nix team
  names: [nixlang]
  ordinary_names: [nix]
  vendor_words: [nixos]
  packages: [nix]
  is_only_named: true
nixos:
  title: NixOS
  vendor: the NixOS team
  names: [nixoslinux]
  vendor_words: [nixos]
  is_appliance: true
  is_only_named: true
nomad:
  title: HashiCorp Nomad
  vendor: HashiCorp
  ordinary_names: [Nomad]
  vendor_words: [HashiCorp]
  packages: [nomad-scheduler]
notepad-plus-plus:
  title: Notepad++
  vendor: the Notepad++ team
  names: [notepad plus plus]
  packages: [notepad-plus-plus]
  is_only_named: true
numpy:
  title: NumPy
  vendor: the NumPy team
  vendor_words: [numpy]
  packages: [numpy]
  is_only_named: true
nura:
  title: Nura
  vendor: the Nura team
  names: [postmarketos]
  is_appliance: true
  is_only_named: true
nutanix-files:
  title: Nutanix Files
  vendor: Nutanix
  vendor_words: [Nutanix]
nuxt:
  title: Nuxt
  vendor: the Nuxt team
  vendor_words: [nuxt]
  packages: [nuxt]
  is_only_named: true
nvm:
  title: nvm (software)
  vendor: the nvm team
  ordinary_names: [nvm]
  packages: [nvm]
  is_only_named: true
omnissa-horizon:
  title: Omnissa Horizon
  vendor: the Omnissa Horizon team
  names: [vmwarehorizon, vmware horizon, omnissahorizon]
  ordinary_names: [horizon]
  is_only_named: true
oniguruma:
  title: Oniguruma
  vendor: the Oniguruma team
  vendor_words: [oniguruma_project]
  packages: [oniguruma, libonig]
  is_only_named: true
openbao:
  title: OpenBao
  vendor: the OpenBao team
  names: [open bao]
  ordinary_names: [bao]
  packages: [openbao]
openbsd:
  title: OpenBSD
  vendor: the OpenBSD team
  vendor_words: [openbsd]
  is_appliance: true
  is_only_named: true
openjdk-builds-from-oracle:
  title: OpenJDK builds from Oracle
  vendor: Oracle
  names: [oracle openjdk]
  vendor_words: [Oracle]
  packages: [openjdk-builds-from-oracle]
openssl:
  title: OpenSSL
  vendor: the OpenSSL team
  vendor_words: [openssl]
  packages: [openssl]
  is_only_named: true
opentofu:
  title: OpenTofu
  vendor: the OpenTofu team
  names: [open tofu]
  ordinary_names: [tofu]
  packages: [opentofu]
  is_only_named: true
openvpn:
  title: OpenVPN
  vendor: the OpenVPN team
  packages: [openvpn]
  is_only_named: true
openwrt:
  title: OpenWrt
  vendor: the OpenWrt team
  names: [open wrt]
  is_appliance: true
  is_only_named: true
openzfs:
  title: OpenZFS
  vendor: the OpenZFS team
  ordinary_names: [zfs]
  vendor_words: [openzfs]
  packages: [openzfs]
  is_only_named: true
opnsense:
  title: OPNsense
  vendor: the OPNsense team
  vendor_words: [opnsense]
  is_appliance: true
oracle-apex:
  title: Oracle APEX
  vendor: Oracle
  names: [orclapex]
  vendor_words: [Oracle]
  is_only_named: true
oracle-graalvm:
  title: Oracle GraalVM
  vendor: Oracle
  vendor_words: [Oracle]
  packages: [graalvm]
otobo:
  title: OTOBO
  vendor: the OTOBO team
  packages: [otobo]
pan-gp:
  title: Palo Alto Networks GlobalProtect App
  vendor: Palo Alto Networks
  names: [pangp, pan gp]
  vendor_words: [Palo Alto Networks, paloaltonetworks]
  packages: [globalprotect]
  is_only_named: true
perl:
  title: Perl
  vendor: the Perl team
  vendor_words: [perl]
  packages: [perl, perl-base]
pgadmin:
  title: pgAdmin
  vendor: the pgAdmin team
  names: [pgadmin4]
  vendor_words: [pgadmin]
  packages: [pgadmin#]
  is_only_named: true
phoenix-framework:
  title: Phoenix Framework
  vendor: the Phoenix Framework team
  names: [phoenixframework]
  ordinary_names: [phoenix]
  packages: [phoenix-framework]
  is_only_named: true
phpbb:
  title: phpBB
  vendor: the phpBB team
  vendor_words: [phpbb]
  packages: [phpbb]
phpmyadmin:
  title: phpMyAdmin
  vendor: the phpMyAdmin team
  vendor_words: [phpmyadmin]
  packages: [phpmyadmin]
pigeonhole:
  title: Pigeonhole (software)
  vendor: the Pigeonhole team
  names: [dovecot pigeonhole]
  ordinary_names: [Pigeonhole]
  vendor_words: [dovecot]
  packages: [dovecot-pigeonhole]
plesk:
  title: Plesk
  vendor: the Plesk team
  vendor_words: [plesk]
plone:
  title: Plone
  vendor: the Plone team
  vendor_words: [plone]
  packages: [plone]
pnpm:
  title: pnpm
  vendor: the pnpm team
  vendor_words: [pnpm]
  packages: [pnpm]
  is_only_named: true
podman:
  title: Podman
  vendor: the Podman team
  vendor_words: [podman_project]
  packages: [podman]
  is_only_named: true
pop-os:
  title: Pop!_OS
  vendor: the Pop!_OS team
  names: [popos]
  is_appliance: true
  is_only_named: true
privatebin:
  title: PrivateBin
  vendor: the PrivateBin team
  vendor_words: [privatebin]
  packages: [privatebin]
proftpd:
  title: ProFTPD
  vendor: the ProFTPD team
  vendor_words: [proftpd]
  packages: [proftpd]
prometheus:
  title: Prometheus
  vendor: the Prometheus team
  vendor_words: [prometheus]
  packages: [prometheus]
protractor:
  title: Google Protractor
  vendor: Google
  ordinary_names: [Protractor]
  vendor_words: [Google]
  packages: [protractor]
  is_only_named: true
proxmox-datacenter-manager:
  title: Proxmox Datacenter Manager
  vendor: Proxmox
  ordinary_names: [pdm]
  vendor_words: [Proxmox]
  is_appliance: true
proxmox-mail-gateway:
  title: Proxmox Mail Gateway
  vendor: Proxmox
  ordinary_names: [pmg]
  vendor_words: [Proxmox]
  is_appliance: true
puppet:
  title: Puppet
  vendor: the Puppet team
  names: [puppet osp, puppet agent]
  vendor_words: [puppet]
  packages: [puppet]
qt:
  title: Qt
  vendor: the Qt team
  vendor_words: [qt]
  packages: [qt]
  is_only_named: true
quarkus-framework:
  title: Quarkus
  vendor: the Quarkus team
  names: [quarkus framework]
  vendor_words: [quarkus]
  packages: [quarkus]
  is_only_named: true
quasar:
  title: Quasar (software)
  vendor: the Quasar team
  ordinary_names: [Quasar]
  packages: [quasar]
  is_only_named: true
rancher:
  title: Rancher
  vendor: SUSE
  names: [suse rancher]
  vendor_words: [SUSE]
  packages: [rancher]
react:
  title: React.js
  vendor: the React.js team
  names: [ReactJS]
  ordinary_names: [React]
  vendor_words: [facebook]
  packages: [react]
  is_only_named: true
react-native:
  title: React Native
  vendor: the React Native team
  vendor_words: [facebook]
  packages: [react-native]
  is_only_named: true
red-hat-ansible-automation-platform:
  title: Red Hat Ansible Automation Platform
  vendor: Red Hat
  names: [ansible automation platform]
  ordinary_names: [aap]
  vendor_words: [Red Hat, redhat]
red-hat-build-of-openjdk:
  title: Red Hat build of OpenJDK
  vendor: Red Hat
  names: [redhat build of openjdk, redhat openjdk, redhat jdk, red hat openjdk, rh openjdk, rhjdk]
  vendor_words: [Red Hat]
  packages: [java-#-openjdk, java-#-openjdk-headless, java-#-openjdk-debug, java-#-openjdk-headless-debug, java-#-openjdk-devel, java-#-openjdk-devel-debug, java-#-openjdk-headless-devel]
red-hat-satellite:
  title: Red Hat Satellite
  vendor: Red Hat
  names: [redhat satellite, rhsat]
  vendor_words: [Red Hat]
redmine:
  title: Redmine
  vendor: the Redmine team
  vendor_words: [redmine]
  packages: [redmine]
renovate:
  title: Renovate CLI
  vendor: the Renovate CLI team
  ordinary_names: [renovate]
  packages: [renovate]
  is_only_named: true
robo:
  title: Robo (software)
  vendor: the Robo team
  ordinary_names: [Robo]
  packages: [robo]
  is_only_named: true
rocket-chat:
  title: Rocket.Chat
  vendor: the Rocket.Chat team
  names: [rocketchat]
  packages: [rocketchat-server]
  is_only_named: true
roundcube:
  title: Roundcube Webmail
  vendor: the Roundcube Webmail team
  names: [roundcube]
  vendor_words: [roundcube]
  packages: [roundcube]
routeros:
  title: RouterOS
  vendor: MikroTik
  vendor_words: [MikroTik]
  is_appliance: true
  is_only_named: true
rtpengine:
  title: rtpengine
  vendor: the rtpengine team
  packages: [rtpengine]
ruby-on-rails:
  title: Ruby on Rails
  vendor: the Ruby on Rails team
  names: [rails, rubyonrails]
  ordinary_names: [ror, roro]
  vendor_words: [rubyonrails]
  packages: [ruby-on-rails]
  is_only_named: true
rust:
  title: Rust (software)
  vendor: the Rust team
  names: [rustlang, rust lang]
  ordinary_names: [Rust]
  vendor_words: [rust-lang]
  packages: [rust]
salt:
  title: SaltStack
  vendor: the SaltStack team
  ordinary_names: [Salt]
  vendor_words: [saltstack]
  editions: [Salt]
  packages: [salt]
samba:
  title: Samba
  vendor: the Samba team
  packages: [samba]
sapmachine:
  title: SapMachine
  vendor: SAP
  vendor_words: [SAP]
  packages: [sapmachine]
scala:
  title: Scala
  vendor: the Scala team
  names: [scala lang]
  vendor_words: [scala-lang]
  packages: [scala]
shopware:
  title: Shopware
  vendor: the Shopware team
  vendor_words: [shopware]
  packages: [shopware]
silverstripe:
  title: Silverstripe CMS
  vendor: the Silverstripe CMS team
  names: [silverstripe, silverstripe framework]
  packages: [silverstripe]
slackware:
  title: Slackware Linux
  vendor: the Slackware Linux team
  names: [slackware, slackwarelinux]
  vendor_words: [slackware]
  is_appliance: true
  is_only_named: true
sns-firmware:
  title: Stormshield Firmware
  vendor: Stormshield
  names: [sns firmware]
  vendor_words: [Stormshield]
  is_appliance: true
  is_only_named: true
sns-smc:
  title: Stormshield Management Center
  vendor: Stormshield
  names: [sns smc]
  vendor_words: [Stormshield]
  is_appliance: true
  is_only_named: true
sonarqube-community:
  title: SonarQube Community Build
  vendor: SonarSource
  names: [sonarqube community, SonarQube]
  ordinary_names: [sonar]
  vendor_words: [SonarSource]
sonarqube-server:
  title: SonarQube Server
  vendor: SonarSource
  names: [SonarQube]
  vendor_words: [SonarSource]
sourcegraph:
  title: Sourcegraph
  vendor: the Sourcegraph team
  vendor_words: [sourcegraph]
  packages: [sourcegraph]
spring-cloud:
  title: Spring Cloud
  vendor: VMware
  vendor_words: [VMware]
  packages: [spring-cloud]
  is_only_named: true
spring-framework:
  title: Spring Framework
  vendor: VMware
  ordinary_names: [spring]
  vendor_words: [VMware]
  packages: [spring-framework]
  is_only_named: true
spring-security:
  title: Spring Security
  vendor: VMware
  vendor_words: [VMware]
  packages: [spring-security]
  is_only_named: true
sqlite:
  title: SQLite
  vendor: the SQLite team
  names: [sqlite3]
  vendor_words: [sqlite]
  packages: [sqlite]
  is_only_named: true
statamic:
  title: Statamic
  vendor: the Statamic team
  vendor_words: [statamic]
  packages: [statamic]
steamos:
  title: SteamOS
  vendor: the SteamOS team
  vendor_words: [valvesoftware]
  is_appliance: true
  is_only_named: true
strapi:
  title: Strapi
  vendor: the Strapi team
  packages: [strapi]
  is_only_named: true
suse-linux-micro:
  title: SUSE Linux Micro
  vendor: SUSE
  names: [sl micro]
  vendor_words: [SUSE]
  is_appliance: true
  is_only_named: true
suse-manager:
  title: SUSE Multi-Linux Manager
  vendor: SUSE
  names: [suse manager, suse mlm]
  vendor_words: [SUSE]
svelte:
  title: Svelte (software)
  vendor: the Svelte team
  ordinary_names: [Svelte]
  vendor_words: [svelte]
  packages: [svelte]
  is_only_named: true
sylius:
  title: Sylius
  vendor: the Sylius team
  vendor_words: [sylius]
  packages: [sylius]
  is_only_named: true
symfony:
  title: Symfony
  vendor: the Symfony team
  vendor_words: [sensiolabs]
  packages: [symfony]
  is_only_named: true
tails:
  title: Tails (software)
  vendor: the Tails team
  ordinary_names: [Tails]
  vendor_words: [tails_project]
  is_appliance: true
  is_only_named: true
tailwind-css:
  title: Tailwind CSS
  vendor: the Tailwind CSS team
  names: [tailwind, tailwindcss]
  packages: [tailwindcss]
  is_only_named: true
tarantool:
  title: Tarantool
  vendor: the Tarantool team
  vendor_words: [tarantool]
  packages: [tarantool]
tarteaucitron:
  title: tarteaucitron
  vendor: the tarteaucitron team
  vendor_words: [amauri]
  packages: [tarteaucitron]
  is_only_named: true
telegraf:
  title: Telegraf
  vendor: the Telegraf team
  packages: [telegraf]
teleport:
  title: Teleport (software)
  vendor: the Teleport team
  ordinary_names: [Teleport]
  vendor_words: [goteleport]
  packages: [teleport]
terraform:
  title: Hashicorp Terraform
  vendor: HashiCorp
  names: [terraform]
  vendor_words: [HashiCorp]
  packages: [terraform]
  is_only_named: true
thumbor:
  title: Thumbor
  vendor: the Thumbor team
  packages: [thumbor]
traefik:
  title: Traefik
  vendor: the Traefik team
  vendor_words: [traefik]
  packages: [traefik]
truenas:
  title: TrueNAS
  vendor: the TrueNAS team
  editions: [SCALE, CORE, Community, Enterprise]
  is_appliance: true
  is_only_named: true
twig:
  title: Twig (software)
  vendor: the Twig team
  ordinary_names: [Twig]
  vendor_words: [symfony]
  packages: [twig]
  is_only_named: true
typo3:
  title: TYPO3
  vendor: the TYPO3 team
  packages: [typo#]
umbraco:
  title: Umbraco CMS
  vendor: the Umbraco CMS team
  names: [umbraco]
  vendor_words: [umbraco]
unity:
  title: Unity (software)
  vendor: the Unity team
  names: [unity3d]
  ordinary_names: [Unity]
  packages: [unity]
  is_only_named: true
unrealircd:
  title: UnrealIRCd
  vendor: the UnrealIRCd team
  vendor_words: [unrealircd]
  packages: [unrealircd]
valkey:
  title: Valkey
  vendor: the Valkey team
  vendor_words: [lfprojects]
  packages: [valkey]
varnish:
  title: Varnish
  vendor: the Varnish team
  names: [varnish cache]
  vendor_words: [varnish_cache_project]
  packages: [varnish]
vinyl-cache:
  title: Vinyl Cache
  vendor: the Vinyl Cache team
  vendor_words: [varnish_cache_project]
  packages: [varnish]
visionos:
  title: Apple visionOS
  vendor: Apple
  names: [visionos]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
visual-cobol: {title: Visual COBOL, vendor: the Visual COBOL team}
visual-studio:
  title: Microsoft Visual Studio
  vendor: Microsoft
  names: [visual studio, visualstudio]
  vendor_words: [Microsoft]
  is_only_named: true
vitess:
  title: Vitess
  vendor: the Vitess team
  vendor_words: [linuxfoundation]
  packages: [vitess]
vmware-harbor-registry:
  title: VMware Harbor Registry
  vendor: VMware
  vendor_words: [VMware]
vmware-photon:
  title: VMware Photon
  vendor: VMware
  names: [vmwarephoton, Photon OS]
  ordinary_names: [photon]
  vendor_words: [VMware]
  editions: [OS]
  is_appliance: true
  is_only_named: true
vmware-srm:
  title: VMware Site Recovery Manager
  vendor: VMware
  names: [vmware srm, vmwaresrm]
  vendor_words: [VMware]
vue:
  title: Vue
  vendor: the Vue team
  names: [vuejs]
  packages: [vue.js]
  is_only_named: true
vuetify:
  title: Vuetify
  vendor: the Vuetify team
  vendor_words: [vuetifyjs]
  packages: [vuetify]
  is_only_named: true
wagtail:
  title: Wagtail (software)
  vendor: the Wagtail team
  ordinary_names: [Wagtail]
  vendor_words: [torchbox]
  packages: [wagtail]
  is_only_named: true
watchos:
  title: Apple watchOS
  vendor: Apple
  names: [watchos]
  vendor_words: [Apple]
  is_appliance: true
  is_only_named: true
weakforced:
  title: Weakforced
  vendor: the Weakforced team
  names: [wforce]
  packages: [weakforced]
weechat:
  title: WeeChat
  vendor: the WeeChat team
  vendor_words: [weechat]
  packages: [weechat]
  is_only_named: true
wireshark:
  title: Wireshark
  vendor: the Wireshark team
  vendor_words: [wireshark]
  packages: [wireshark]
  is_only_named: true
wordpress:
  title: WordPress
  vendor: the WordPress team
  vendor_words: [wordpress]
  packages: [wordpress]
yarn:
  title: Yarn (software)
  vendor: the Yarn team
  ordinary_names: [Yarn]
  vendor_words: [yarnpkg]
  packages: [yarn]
  is_only_named: true
yocto:
  title: Yocto Project
  vendor: the Yocto Project team
  names: [yocto]
  vendor_words: [linuxfoundation]
  is_appliance: true
  is_only_named: true
youtrack:
  title: YouTrack
  vendor: JetBrains
  vendor_words: [JetBrains]
zentyal: {title: Zentyal, vendor: the Zentyal team, is_appliance: true, is_only_named: true}
zookeeper:
  title: Apache ZooKeeper
  vendor: Apache
  names: [zookeeper]
  vendor_words: [Apache]
  packages: [zookeeper]
