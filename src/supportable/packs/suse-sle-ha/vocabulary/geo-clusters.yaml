# Phrases for the arbitrator of a Geo cluster.

context: {nodes.os.release: {family: sles}, workload.product: {is_not: [sap-hana, sap-s4hana, sap-netweaver]}}

terms:
  arbitrator: "[booth] (arbitrator|arbiter)"
  by-hand: "(manual|manually|by hand)"
  by-itself: "(automatic|automatically|on own|by (itself|themselves)|unattended|auto fail-over|without (human|operator|admin|anybody|anyone))"
  geo: "{=(geo|booth)}"

topics:
  booth-arbitrator:
    name: a Geo cluster arbitrator
    formerly: an arbitrator of a Geo cluster
    phrases: [<arbitrator>]
    near: [<geo>]
    implies: {cluster.service: pacemaker}
    also: ["(third <site>|ticket|site|geo|<by-itself>)"]
  no-booth-arbitrator:
    name: a Geo cluster without an arbitrator
    phrases: ["(<no>|lack|skip|can not (have|run|host|afford)) <arbitrator>", "(nowhere|no (place|<site>|room|host|machine)) (for|to (put|run|host|place)) <arbitrator>"]
    near: [<geo>]
    implies: {cluster.service: pacemaker}
    also: ["(<by-hand>|geo|ticket|move|grant|switch)"]
  automatic-site-failover:
    name: automatic failover between an even number of sites
    phrases: [<by-itself>]
    near: [<geo>, "{=(<no>|nowhere|lack|skip) ... <arbitrator>}"]
    unless: [<by-hand>, "(three|five) <site>"]
    matches: [SLES 15 SP7 Geo cluster with unattended failover and no arbitrator]
  architecture-per-site:
    name: a different processor architecture at each site or on the arbitrator
    formerly: another processor architecture at each site or on the arbitrator
    phrases: ["<different> [<cpu>] architecture", "{nodes.os.architecture}"]
    near: ["{=(arbitrator|geo)}", "{=(architecture|site)}"]
    unless: ["((within|inside|in) (one|same|single|each) (site|cluster)|same site|<node> (is|are|on|of)|mix)"]
    also: [site]

phrases:
  - {say: [manual ticket], near: [<geo>], uses: no-booth-arbitrator}
