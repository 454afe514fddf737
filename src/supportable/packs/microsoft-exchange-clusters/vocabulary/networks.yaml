# The networks, names and certificates of a database availability group, and its second site.
context: {workload.product: exchange-server, workload.topology: database-availability-group}

terms:
  replication: "replication (network|<nic>|subnet|vlan)"
  mapi: "mapi (network|<nic>|subnet|vlan)"
  dag-address: "(cluster|dag!) ip [address]"
  standby: "(dr|second|secondary|standby|recovery) <site>"

topics:
  dag-static-dns:
    name: a DAG whose DNS does not accept dynamic updates
    formerly: DNS without dynamic updates under a DAG
    phrases: ["<no> dynamic (dns [update]|update)", "static dns"]
    also: ["(dns|server|zone|accept)"]
    matches: ["Exchange SE DAG without dynamic DNS updates"]
  dag-without-dns-records:
    name: DAG members without DNS host records
    formerly: members of a DAG without host records in DNS
    phrases: ["<no> (dns|host) record"]
    matches: ["Exchange SE DAG without DNS records"]
  dag-network-without-connectivity:
    name: a DAG network that does not connect all members
    formerly: a network of a DAG that does not connect all members
    phrases: ["(<replication>|<mapi>) ~ (not|non) (routed|routable) (between|across) [(2|both)] <site>"]
    matches: ["Exchange SE DAG, the replication network is not routed between the sites"]
  routing-between-dag-networks:
    name: routing between the MAPI and replication networks of a DAG
    phrases: ["(route|routing) between mapi [network] and <replication>", "<replication> ~ (route|routable) to <mapi>"]
    unless: ["(<no>|block|prevent|disable) (route|routing)", "not (routed|routable)"]
    matches: ["Exchange SE DAG with routing between the MAPI and replication networks"]
    not: ["Exchange SE DAG with no routing between the MAPI and replication networks"]
  isolated-dag-networks:
    name: MAPI and replication networks that are isolated from each other
    phrases: ["(<no>|block) (route|routing|traffic) between mapi [network] and <replication>", "<replication> ~ isolated from <mapi>"]
    matches: ["Exchange SE DAG with no routing between the MAPI and replication networks"]
  slow-dag-network:
    name: a DAG network slower than 1 Gbit/s
    formerly: a network of a DAG with less than 1 Gbit/s
    phrases: ["(10|50|100|200|500) (mbit|mbps) [s] [(link|line|wan|network|<nic>)]"]
    matches: ["Exchange SE DAG over a 100 Mbit link"]
  replication-network-first:
    name: a replication network at the top of the connection order
    phrases: ["<replication> ~ (first|top) (in|of) (binding|connection) order"]
    matches: ["Exchange SE DAG, the replication NIC is first in the binding order"]
  mapi-adapter-without-dns:
    name: a MAPI adapter without a DNS server
    phrases: ["<no> dns server on <mapi>", "<mapi> [has] <no> dns server"]
    matches: ["Exchange SE DAG with no DNS server on the MAPI NIC"]
  mapi-adapter-features-off:
    name: a MAPI adapter with IPv6, file sharing or DNS registration disabled
    formerly: a MAPI adapter with IPv6, file sharing or DNS registration switched off
    phrases: ["(disable|unbind|(turn|switch) off) (ipv 6|file and printer sharing|dns registration) on <mapi>"]
    matches: ["Exchange SE DAG, can we disable file and printer sharing on the MAPI NIC?"]
  dns-on-replication-adapter:
    name: a replication adapter with DNS or file sharing
    phrases: ["(dns (server|registration)|file and printer sharing) [enabled] on <replication>"]
    unless: ["(<no>|disable|unbind|remove|off) (dns|file)"]
    matches: ["Exchange SE DAG with DNS servers on the replication NIC"]
  dag-static-routes:
    name: static routes between replication networks
    phrases: ["[persistent] static route [(for|on|between) <replication>]"]
    matches: ["Exchange SE DAG with static routes for the replication network"]
  gateway-on-replication-network:
    name: a default gateway on a replication network
    phrases: ["default gateway on <replication>", "(2|multiple|second) default gateway"]
    unless: ["<no> default gateway"]
    matches: ["Exchange SE DAG with a default gateway on the replication NIC"]
  different-certificate-principal-names:
    name: certificates with different principal names in the sites of a DAG
    phrases: ["<different> [certificate] principal name [(in|on|per) [(each|both|2)] (<site>|certificate)]"]
    matches: ["Exchange SE DAG with different certificate principal names"]
  certificate-per-service:
    name: a separate certificate for each service or DAG member
    formerly: a certificate of its own for each service or member of a DAG
    phrases: ["[(separate|own|one)] certificate (per|for (each|every)) (service|<node>)"]
    matches: ["Exchange SE DAG with a separate certificate for each service"]
  client-dns-ttl-minutes:
    name: time to live of client DNS records, in minutes
    formerly: time to live of the DNS records for clients, in minutes
    phrases: ["[dns] (ttl|time to live) ~ {number} minute"]
    kind: integer
    matches: ["Exchange SE DAG with a DNS TTL of 5 minutes"]
  undersized-standby-datacenter:
    name: a second datacenter that cannot serve all users
    phrases: ["undersized <standby>", "<standby> ~ (undersized|too small [for all user])"]
    matches: ["Exchange SE DAG with an undersized DR site"]
  dag-address-on-replication-network:
    name: a DAG IP address on a replication network
    formerly: an IP address of a DAG on a replication network
    phrases: ["[cluster] ip [address] ~ <replication>"]
    near: ["<dag-address>"]
    unless: ["<no> [cluster] ip"]
    matches: ["Exchange SE DAG with its cluster IP on the replication network"]
  dag-subnet-without-address:
    name: one IP address for a DAG in several subnets
    phrases: ["[only] (one|single) [cluster] ip [address] (for|across) (2|both|multiple) [mapi] subnets!"]
    matches: ["Exchange SE DAG with a single IP address for two subnets"]
  dag-name-offline:
    name: an offline DAG name or IP address
    formerly: the name or IP address of a DAG being offline
    phrases: ["(cluster (name|ip [address]|core resource)|network name [resource]) ~ offline"]
    matches: ["Exchange SE DAG, the cluster name is offline"]
