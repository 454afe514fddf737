# Phrases for zones and shared disks in Google Cloud.

terms:
  zones: "([(two|three|multiple|several)] [(different|separate)] [availability] zones!|(multi|cross) zone)"
  multi-writer: "multi-writer [mode]"

topics:
  hyperdisk-multi-writer: {name: a Hyperdisk in multi-writer mode}
  persistent-disk-multi-writer:
    name: a Persistent Disk in multi-writer mode
    phrases: ["([ssd] persistent disk|pd-ssd) ~ <multi-writer>", "<multi-writer> ~ ([ssd] persistent disk|pd-ssd)"]
    when: {nodes.cloud: google-cloud}
  zonal-shared-disk: {name: a shared zonal disk, phrases: [zonal], near: ["{=(share|shared|multi-writer)}", "{=<zones>}"], when: {nodes.cloud: google-cloud}}
  google-internal-load-balancer:
    name: a Google Cloud internal load balancer
    formerly: an internal load balancer of Google Cloud
    phrases: ["internal [pass-through] [network] load balancer"]
    near: ["{=scale-out}"]
    when: {nodes.cloud: google-cloud}
    also: ["(virtual ip|vip)"]

phrases:
  - say: ["hyperdisk [balanced] ~ <multi-writer>", "<multi-writer> ~ hyperdisk [balanced]"]
    unless: ["(rhel|red-hat|sle|sles|suse|pacemaker|vmware|vsphere)"]
    uses: hyperdisk-multi-writer
    sets: {nodes.cloud: google-cloud}
    implies: {nodes.virtual: true}
  - say: [<multi-writer>]
    when: {nodes.cloud: google-cloud}
    near: ["{=(google|gcp|gce|compute engine|hyperdisk)}"]
    unless: ["(rhel|red-hat|sle|sles|suse|pacemaker|vmware|vsphere|persistent disk|pd-ssd)"]
    uses: hyperdisk-multi-writer
    also: ["hyperdisk [balanced]"]
  - {say: [<zones>], near: ["{=(hyperdisk|zonal|scale-out)}"], when: {nodes.cloud: google-cloud}, uses: availability-zones, also: ["(regional|extra)"]}
  - {say: ["(one|single|same) zone"], near: ["{=hyperdisk}"], when: {nodes.cloud: google-cloud}, uses: one-availability-zone}

implied:
  - {when: {nodes.cloud: google-cloud, workload.product: none, nodes.os.release: none}, alone: []}
