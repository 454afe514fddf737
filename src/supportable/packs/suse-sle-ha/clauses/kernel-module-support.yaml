document: kernel-module-support

# The topic applies to every SLES kernel. Without Pacemaker it can only fail: an untainted kernel says nothing about the cluster.
applies:
  all:
    - {any: [{cluster.service: pacemaker}, {some: {nodes: {nodes.kernel_module_support: not-set}}}]}
    - {some: {nodes: {nodes.os.release: {at_least: sles-11}}}}

clauses:
  - id: kernel-module-support.flag
    kind: requirement
    says: Every loaded kernel module is supported by SUSE or by its vendor.
    section: The following rules apply
    words: Tainted kernels are not supported
    requires: {every: {nodes: {nodes.kernel_module_support: [supported, external]}}}
    caps: not-supported
    failed: A kernel module that SUSE does not support is loaded[ on {nodes}].
    fix: Find it with `modinfo -F supported MODULE`; remove it, or get the supported one from its vendor.
    why: The topic says so. Modules with an incompatible licence also taint the kernel; that is not evaluated here.
    asked:
      - Tainted kernel support on SLES?
      - Does setting allow_unsupported_modules affect SUSE support?
      - We compiled an out-of-tree driver and modinfo shows no supported flag
      - Are externally supported third-party kernel drivers from antivirus or backup vendors OK?
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, kernel_module_support: supported}, {os: {release: sles-15}, kernel_module_support: supported}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-11}, kernel_module_support: external}, {os: {release: sles-11}, kernel_module_support: external}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, kernel_module_support: supported}, {os: {release: rhel-8}, kernel_module_support: supported}]}
      fails:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, kernel_module_support: supported}, {os: {release: sles-15}, kernel_module_support: not-set}]}
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, kernel_module_support: supported}, {os: {release: sles-15}, kernel_module_support: not-set}]}
        - {cluster: {service: none}, nodes: [{os: {release: sles-16}, kernel_module_support: not-set}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
      not-applicable:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, kernel_module_support: not-set}, {os: {release: rhel-8}, kernel_module_support: not-set}]}
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, kernel_module_support: supported}, {os: {release: sles-15}, kernel_module_support: external}]}
