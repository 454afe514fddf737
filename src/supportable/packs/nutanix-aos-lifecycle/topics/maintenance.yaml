parts:
  - of: endoflife-nutanix-aos.maintained
    rules:
      - {uses: aos-maintenance}
  - of: endoflife-nutanix-aos.past-maintenance
    rules:
      - {uses: aos-maintenance, caps: past-maintenance, failed: This release of AOS is past its End of Maintenance., fix: Upgrade AOS.}
