document: dxenterprise-services

applies: {cluster.service: dxenterprise}

clauses:
  - id: dxenterprise-services.any-service
    kind: statement
    says: DxEnterprise monitors, starts and stops any Windows service and fails it over; it does not manage the service's configuration or data.
    section: Support Policy for Windows Services on DxEnterprise
    words: start/stop orchestration for any Windows services
    stance: allowed
    asked:
      - Can DxEnterprise make a Windows service highly available?
      - Does DH2i support third-party services in a Vhost?
