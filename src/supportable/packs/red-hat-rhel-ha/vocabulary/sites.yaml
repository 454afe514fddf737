# Phrases for RHEL and SLES clusters at several sites. Where each site has a cluster of its own, none is stretched.

context: {nodes.os.release: {family: [rhel, sles]}, workload.product: [none, other, file-server, postgresql, mariadb]}

terms:
  sites: "([(over|across|between|in|at|on)] (two|three|several|different|multiple) [(different|separate)] <site>|[one] (per|(in|at|on) each) <site>|(dr|second|remote) <site>)"
  by-hand: "(manual|manually|by hand)"
  beside-sites: "(third <site>|ticket|manager|two|separate|coordinate|linked|site|geo|other)"

topics:
  booth:
    name: a cluster at each site, coordinated by the Booth ticket manager
    formerly: a cluster at each site, joined by the ticket manager booth
    phrases: ["booth [[cluster] ticket manager|ticket]"]
    unless: [gfs]
    implies: {cluster.service: pacemaker}
    also: ["(<beside-sites>|arbitrator|automatic|automatically)"]
  manual-site-failover:
    name: a cluster at each site, with manual failover
    formerly: a cluster at each site, with failover by hand
    phrases: [<by-hand>, <sites>, "two [(separate|independent)] {=...} clusters!"]
    near: [clusters!, <by-hand>, "(<site>|dr)"]
    unless: ["(booth|geo|stretch|automatic|gfs|fence|stonith)"]
    when: {nodes.os.release: {family: rhel}}
    implies: {cluster.service: pacemaker}
    also: ["(independent|separate|dr|disaster recovery|operator)"]

phrases:
  - {say: [<sites>, "(geo|multi-site) cluster"], near: ["{=(booth|arbitrator|ticket)}"], unless: ["(gfs|stretch|qnetd|q-device)"], uses: booth, implies: {cluster.service: pacemaker}}
