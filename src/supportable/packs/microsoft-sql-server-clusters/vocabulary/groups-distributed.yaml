# Distributed and contained availability groups, and groups across Windows and Linux.
context: {workload.topology: availability-group}

terms:
  linux-release: "({nodes.os.release=rhel}|{nodes.os.release=sles}|{nodes.os.release=ubuntu})"
  linux: "(linux|rhel|red hat|sles|suse|ubuntu)"

topics:
  groups-in-different-domains:
    name: a distributed availability group across different domains
    formerly: the groups of a distributed availability group in different domains
    sets: {workload.distributed_availability_group: true}
    phrases: ["[(in|across|between)] [two] (two|separate|different) [(ad|active directory)] domain", cross-domain]
    when: {workload.distributed_availability_group: true}
  groups-on-different-windows:
    name: a distributed availability group across different Windows releases
    formerly: the groups of a distributed availability group on different releases of Windows
    sets: {workload.distributed_availability_group: true}
    phrases: ["<different> (windows [server]|os|operating system) (version|release)"]
    when: {workload.distributed_availability_group: true}
  distributed-group-replicas:
    name: total replicas in a distributed availability group
    formerly: replicas in both groups of a distributed availability group
    kind: integer
    sets: {workload.distributed_availability_group: true}
    phrases: ["{!one!} {!{year}} {number} replica {!(each|per|in each|on each)}"]
    when: {workload.distributed_availability_group: true}
    near: [distributed]
  primary-group-release:
    name: release of the primary group in a distributed availability group
    formerly: release of the writable group of a distributed availability group
    like: workload.release
    runs_on: the primary group
    sets: {workload.distributed_availability_group: true}
    phrases: ["{workload.release} [global] primary", "primary [(is|runs)] [on] {workload.release}"]
    when: {workload.distributed_availability_group: true}
    unless: ["(both|same)"]
    near: ["{=(forwarder|secondary) ~ {workload.release}}|{={workload.release} (forwarder|secondary)}"]
  other-replicas-windows:
    name: Windows release of the other replicas
    formerly: release of Windows under the other replicas
    like: nodes.os.release
    runs_on: the other replicas
    phrases: ["{nodes.os.release=windows}"]
    when: {any: [{workload.distributed_availability_group: true}, {cluster.service: none}]}
    near: ["{=<linux-release>}", "{=(windows [server]|ws|win) {year}}"]
    also: ["(other|separate|migrate|migration|move|cut-over)"]
  windows-and-linux-replicas:
    name: replicas on Windows and on Linux
    phrases: ["(cross-platform|[mix] (windows (and|to) linux|linux (and|to) windows))", "[one] {=[replica] on} (windows and (one|other) [replica] on linux|linux and (one|other) [replica] on windows)"]
    unless: ["(dh2i|dxenterprise|client|instead|rather)"]
  maintenance-plans:
    name: maintenance plans
    phrases: [maintenance plan]
    when: {workload.contained_availability_group: true}
  ssis-packages:
    name: SSIS packages
    phrases: ["ssis [package]"]
    when: {workload.contained_availability_group: true}
  log-shipping-target:
    name: an availability group as the target of log shipping
    phrases: ["log-ship (target|destination)", "(target|destination) (of|for) log-ship"]
    when: {workload.contained_availability_group: true}
  contained-system-databases:
    name: master and msdb of a contained availability group
    sets: {workload.contained_availability_group: true}
    phrases: ["(system <database>|msdb|master [<database>]|login|agent job)"]
    when: {workload.contained_availability_group: true}

phrases:
  - say: ["(<linux-release>|linux) (replica|secondary|node)"]
    when: {cluster.service: mscs}
    near: ["(wsfc|same cluster|(auto|automatic) fail-over)", "{=(wsfc|windows)}"]
    unless: ["(distributed|dh2i|dxenterprise|client|instead|rather|like|without)"]
    uses: windows-and-linux-replicas
    also: [same]
  - say: ["[two] (two|multiple|different|separate) [windows] [fail-over] (clusters!|wsfcs!)", "(in|on) each (cluster|wsfc)"]
    when: {workload.distributed_availability_group: true}
    uses: group-across-clusters

pairs:
  - pair: nodes.os.release
    near: ["{=<linux-release>}", "{={nodes.os.release=windows}}", "(one|same|single) cluster"]
    unless: ["(distributed|dh2i|dxenterprise|client|witness)"]
    keeps: both
    sets: {workload.distributed_availability_group: false}
    uses: windows-and-linux-replicas
  - pair: workload.release
    when: {workload.distributed_availability_group: true}
    near: ["{=from {workload.release} ... to}"]
    keeps: target
    other: {workload.release: uses.primary-group-release}
  - {pair: workload.release, when: {workload.distributed_availability_group: true}, keeps: newer, other: {workload.release: uses.primary-group-release}}
  - pair: nodes.os.release
    when: {workload.distributed_availability_group: true}
    unless: [<linux>]
    keeps: newer
    other: {nodes.os.release: uses.other-replicas-windows}
