# OpenAPI details that do not follow from an operation's route: an example body, the inputs of which at least one is
# required, and its specific errors. A test sends the examples in this order.
judge:
  example: {words: "RHEL 9 Pacemaker cluster, fencing off", answers: {nodes.virtual: false}}
  any_of: [words, facts]
  only_one: true
create_deployment:
  example:
    name: example
    owner: Contoso
    facts:
      cluster: {service: pacemaker, fencing_enabled: false}
      nodes: [{name: web1, os: {release: rhel-9, minor_release: 6}}, {name: web2, os: {release: rhel-9, minor_release: 6}}]
  any_of: [files, pasted, facts, words]
  refuses: {409: "The name is taken, or the limit on deployments is reached."}
update_deployment:
  example: {owner: Fabrikam}
  any_of: [owner]
  may_be_empty: true
add_reading:
  example: {field: nodes.hypervisor, value: VMware, item: web2}
  any_of: [files, pasted, facts, answers, name, field, programs]
  refuses: {409: "The name is taken, a complete list of nodes lacks a known one without `fewer_nodes`, or older output would replace a value without `older_files`."}
undo_reading:
  example: {step: 2}
  refuses: {409: "The reading was already undone, or later ones have replaced all that it changed."}
add_waiver:
  example:
    {clause: article-2881341.fencing-enabled, reference: case 1234, approver: Support manager, reason: migration, granted: "2026-01-05", until: "2026-06-30"}
merge_deployment:
  example: {other: example-2}
  refuses: {409: "The other deployment has its own history, lacks a known node without `fewer_nodes`, or is older without `older_files`."}
join_systems:
  example: {other: "b778f33637289ce45de1"}
  refuses: {409: "The two have different owners, or are already one system."}
split_system:
  example: {other: "b778f33637289ce45de1"}
  refuses: {409: "The source is the only one of the system."}
get_plan:
  refuses: &words {409: "The answer depends on unrecognised words in its question. Turn them into facts, or delete them."}
get_timeline:
  refuses: *words
open_case:
  example: {deployment: example, issue: The share hangs after a failover, related: "yes", ticket: "31001"}
  refuses: *words
add_event:
  example: {kind: effort, effort: Restarted the service, outcome: not-resolved}
  refuses:
    409: The case does not accept this entry in its current state, for example because it is closed.
    412: "`If-Match` is not the ETag of the case: somebody added an entry meanwhile. Read the case, then send it again."
    428: "`If-Match` is missing."
packet:
  example: {to: customer}
get_letter:
  refuses: {409: "A `format` was requested, but no letter is due."}
import_case:
  refuses: {409: "The log is damaged, or it differs from that of the case with the same id."}
update_fleet:
  example: {mapping: "mapping: example\nrows: deployment\nkey: cluster\ncolumns:\n  os: {names: operating-systems, item: all}\n"}
  any_of: [export, clusters, mapping, held]
  refuses:
    409: The export is empty, is much smaller than the fleet or has an emptied column, and is now held. Or there is no held export to confirm.
    422: The export cannot be read by the mapping, and is now held.
accept_risk:
  example: {problem: Fencing (STONITH) is disabled., reason: The cluster is replaced in June, ticket: CHG-1234, until: "2099-06-30"}
  refuses: {409: The limit on accepted risks is reached.}
enrol_node:
  refuses: {409: "A node of this name is already enrolled in that deployment, and still reports."}
send_report:
  refuses: {409: "The bundle is from another cluster, or the name of the new deployment is taken."}
