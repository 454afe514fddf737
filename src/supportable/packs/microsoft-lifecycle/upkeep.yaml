# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Where the text of a document is kept in public, where its address does not say it.
kept_in:
  - document: windows-security-updates
    repository: MicrosoftDocs/windowsserverdocs
    path: WindowsServerDocs/get-started/extended-security-updates-overview.md

# What was looked for and not found, and the facts that it would be about.
looked_for:
  - text: the announcement of a cumulative update for Exchange Server SE, with its date and requirements
    day: "2026-12-25"
    about: {workload.release: subscription-edition, workload.cumulative_update: {at_least: 1}}
