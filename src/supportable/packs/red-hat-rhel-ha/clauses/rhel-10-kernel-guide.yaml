document: rhel-10-kernel-guide

applies:
  all:
    # The text applies to every system. Meeting it does not make a system a cluster that Red Hat supports.
    - any: [{cluster.service: [pacemaker, red-hat-cluster-suite]}, {some: {nodes: {nodes.third_party_live_patch: true}}}]
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: rhel-10-kernel-guide.third-party-live-patch
    kind: requirement
    says: No third-party kernel live patch is loaded.
    section: 8.2 Support for third-party live patching
    words: Red Hat does not support live patches provided by a third party
    level_words: live patches provided by a third party
    requires: {every: {nodes: {nodes.third_party_live_patch: false}}}
    caps: third-party-part
    failed: A kernel live patch that Red Hat did not ship is loaded[ on {nodes}].
    fix: Remove it and restart the node; use the kpatch modules from Red Hat's repositories instead.
    why: >-
      The guide refuses support for the patch, not for the system. The RHEL 8 and 9 guides say that Red Hat may ask for a reproduction
      without it. The rule is assumed to apply to every release.
    asked:
      - Is KernelCare on RHEL supported?
      - Can I use Ksplice or TuxCare instead of Red Hat's kpatch?
      - We apply rebootless kernel updates from another vendor, does that affect support?
      - Are self-built livepatch modules covered?
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}, third_party_live_patch: false}]}
        - {cluster: {service: red-hat-cluster-suite}, nodes: [{os: {release: rhel-6}, third_party_live_patch: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, third_party_live_patch: false}, {os: {release: sles-15}, third_party_live_patch: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, third_party_live_patch: false}, {os: {release: rhel-8}, third_party_live_patch: false}]}
      fails:
        - {cluster: {service: none}, nodes: [{os: {release: rhel-8}, third_party_live_patch: true}, {third_party_live_patch: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, third_party_live_patch: true}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, third_party_live_patch: true}, {os: {release: rhel-8}, third_party_live_patch: false}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
      not-applicable:
        - {cluster: {service: serviceguard}, nodes: [{os: {release: rhel-8}, third_party_live_patch: false}]}
        - {cluster: {service: red-hat-cluster-suite}, nodes: [{os: {release: rhel-5}, third_party_live_patch: true}]}
