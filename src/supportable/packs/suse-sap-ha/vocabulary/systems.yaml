# What questions about SAP on SLES imply.
implied:
  # Only SLES for SAP has these agents, hooks and offers.
  - near: ["{=(angi|saphanasr scale-out|sushanasr|suschksrv|sustkover|suscostopt|saphanasrmultitarget|espos)}"]
    unless: ["(red-hat|rocky|alma|centos|debian|opensuse)"]
    tries: {nodes.os.release: sles}
