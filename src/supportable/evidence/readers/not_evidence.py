"""Explains what to provide instead of files that are often mistaken for evidence.

`psql --version`, for example, shows only the client's version, so the user is asked for `SELECT version()`. These checks run only on
files that no reader recognises. A file that they explain is not searched for a person's remarks either.
"""

import re

from supportable.evidence.readers.reader import Evidence

# Life-cycle dates as endoflife.date publishes them: the front matter of a product file, the answer of its API, and that of its older API.
_LIFE_CYCLE_DATES = (
    re.compile(r"\A---\r?\n(?:.*\n){1,120}?releases:\r?\n(?:[ \t]*(?:#.*)?\r?\n)*[ \t]*- releaseCycle:"),
    re.compile(r'\A\s*\{\s*"schema_version"\s*:[^{}]{0,200}"result"\s*:\s*\{'),
    re.compile(r'\A\s*\[\s*\{[^{}]{0,400}"eol"\s*:'),
)
_CLUSTER_LOG = re.compile(
    r"\[=== (?:Cluster|Nodes|Resources|Volumes)(?: Logs)? ===\]|(?:\A|\n)[0-9a-f]{8}\.[0-9a-f]{8}::[0-9]{4}/[0-9]{2}/[0-9]{2}-"
)
_CLIENT = re.compile(r"\A\s{0,20}(?:psql \(PostgreSQL\) |SQL\*Plus: Release )")
# proxmox/pve-ha-manager, PVE/API2/HA/Status.pm. It must stand alone, or the remarks around it would be lost.
_HA_STATUS = re.compile(r"\Aquorum (?:OK|No quorum).*(?:\n(?:master|fencing|lrm|service) .*)+\s*\Z")
_YAML_KEY = re.compile(r"(?m)^[\w -]{1,80}:(?:\s|$)")
_EXPLANATIONS = (
    (
        _CLIENT,
        "it shows the client version, which can differ from the server's: provide the result of `SELECT version()` (PostgreSQL) or"
        " `SELECT * FROM v$version` (Oracle)",
    ),
    (_HA_STATUS, "`ha-manager status` shows neither releases nor votes: provide `pveversion -v` of each host, and `pvecm status`"),
    (
        _CLUSTER_LOG,
        "a Windows cluster log records events, not the configuration: run `Get-ClusterNode | Export-Clixml nodes.xml` and"
        " `Get-ClusterQuorum | Export-Clixml quorum.xml` on a node, and provide those files",
    ),
)
"""Patterns for unsupported files, each with an explanation and an alternative."""
# Infrastructure as code describes a system to be built. Its releases are often parameters, and the result may differ.
_INFRASTRUCTURE_CODE = (
    ("a Terraform plan or state", r'\A\s*\{(?s:.{0,400}?)"terraform_version"\s*:'),
    (
        "a Terraform configuration",
        r'(?m)^(?:(?:resource|data) +"?[a-z][\w-]+"? +"?[\w-]+"?|(?:module|variable|provider|output) +"[\w-]+"|terraform|locals) *\{',
    ),
    ("a Bicep file", r"(?m)^(?:(?:resource|module) \w+ '[^'\n]{3,200}' (?:existing )?=|param \w+ (?:string|int|bool|object|array)\b)"),
    ("an Azure Resource Manager template", r'"\$schema"\s*:\s*"[^"]{0,200}/\w{0,30}[dD]eployment(?:Template|Parameters)\.json'),
    ("a CloudFormation template", r"""AWSTemplateFormatVersion["']?\s*:|\bType["']?\s*:\s*["']?AWS::\w+::\w"""),
    ("a Kubernetes manifest or a Helm chart", r"(?m)^apiVersion: "),
    ("a list of Ansible's requirements", r"(?m)^(?:collections|roles):\s+- (?:name|src): "),
    (
        "an Ansible playbook or role",
        r"(?m)^(?:- |  )(?:hosts|import_playbook|(?:include|import)_(?:tasks|role)|(?:ansible|community)\.\w+\.\w+):|^galaxy_info:"
        r"|^- name: .*\n(?:  .*\n){0,12}?  (?:when|register|become|notify|loop|command|shell|template|package|yum|apt|service):",
    ),
)
_INFRASTRUCTURE_ADVICE = (
    "which is not read: run `supportable collect` on a node that it built, or write the planned system in a deployment file"
    " (`supportable init`)"
)


def explain_non_evidence(evidence: Evidence) -> str | None:
    """Return why this file is not evidence, or `None` if it is not one of the known kinds.

    >>> explain_non_evidence(Evidence("a.md", "---\\ntitle: A\\nreleases:\\n  - releaseCycle: '1'\\n")).partition(":")[0]
    'it contains product life-cycle dates, not evidence'
    >>> explain_non_evidence(Evidence("a", "param size string\\n")).partition(",")[0]
    'it is a Bicep file'
    """
    if any(pattern.search(evidence.head) for pattern in _LIFE_CYCLE_DATES):
        return "it contains product life-cycle dates, not evidence: import it with `supportable policy import-dates`"
    for pattern, explanation in _EXPLANATIONS:
        if pattern.search(evidence.head):
            return explanation
    for name, form in _INFRASTRUCTURE_CODE:
        if re.search(form, evidence.head):
            return f"it is {name}, {_INFRASTRUCTURE_ADVICE}"
    if evidence.name.lower().endswith((".yaml", ".yml")) and _YAML_KEY.search(evidence.head):
        return "it is YAML, but not a deployment file, which begins with `deployment: NAME`"
    return None
