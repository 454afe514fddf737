# Phrases for what DxEnterprise makes highly available.
context: {cluster.service: dxenterprise}

topics:
  windows-service-under-dxenterprise:
    name: a Windows service managed by DxEnterprise
    formerly: a Windows service under DxEnterprise
    phrases: ["[(any|custom|generic|own|third-party)] windows service"]
    also: ["(fail-over|highly available|protect|monitor|manage)"]
    matches: ["Can DxEnterprise fail over a Windows service?"]

implied:
  - {when: {uses.windows-service-under-dxenterprise: true}, unless: [microsoft], alone: []}
