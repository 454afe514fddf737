document: KB2033238

# Its examples of filter drivers are antivirus, online backup, encryption and compression. It gives Microsoft no duty.
applies: {all: [{workload.product: sql-server}, {some: {nodes: {nodes.os.release: {at_least: windows-2000}}}}]}

clauses:
  - id: kb2033238.ask-the-maker-for-updates
    kind: duty
    component: [antivirus, kernel-module, backup-agent]
    party: customer
    modality: should
    act: engage-vendor
    act_aliases: [update-component]
    when: [incompatibility-believed]
    says: should ask the vendor for updates, and apply them, once its module or filter driver is identified as the cause
    section: Workaround
    words: Contact the vendor of the module, filter driver, or application
    asked:
      - A filter driver slows SQL Server down, whom do we contact?
      - What is the first remedy when a loaded module causes non-yielding schedulers?
      - Should we ask CrowdStrike for a fix when SQL Agent jobs fail?
      - Who has to get the update for a faulty backup driver on a SQL Server?

  - id: kb2033238.crowdstrike-setting
    kind: duty
    component: [crowdstrike]
    party: customer
    modality: may
    act: configure-component
    when: [incompatibility-believed]
    until: [removal-done, component-ruled-out]
    says: may turn off CrowdStrike's setting "Additional User Mode Data", if the modules that it loads into SQL Server cause the issue (a security risk)
    section: Workaround; List of filter drivers and modules that can cause the issues
    words: if you enable the Additional User Mode Data prevention setting
    our_reading: true
    why: One workaround is to configure the product not to load its module, and the list names the setting that loads CrowdStrike's.
    asked:
      - Which CrowdStrike setting loads UMPPC.dll into SQL Server?
      - Should we turn off Additional User Mode Data?
      - How do we keep ScriptControl.dll out of sqlservr.exe?
      - Can we change a Falcon setting instead of uninstalling it?

  - id: kb2033238.configure-or-disable
    kind: duty
    component: [antivirus, kernel-module, backup-agent]
    party: customer
    modality: may
    act: configure-or-disable-the-component
    act_aliases: [configure-component, disable-component]
    when: [incompatibility-believed]
    says: may configure the module or filter driver that causes the issue to exclude SQL Server, or prevent it from loading (a security risk)
    section: Workaround
    words: Disable the filter driver from loading into the system
    asked:
      - Can we exclude sqlservr.exe instead of uninstalling the antivirus?
      - How do we keep a third-party DLL out of the SQL Server process?
      - Is disabling the minifilter enough as a workaround?
      - What are the alternatives to removing a driver that interferes with SQL Server?

  - id: kb2033238.remove-in-rare-cases
    kind: duty
    component: [antivirus, kernel-module, backup-agent]
    party: customer
    modality: may
    act: remove-component
    when: [incompatibility-believed]
    says: may in rare situations have to remove the module or filter driver that causes the issue, with its application
    section: Workaround
    words: In some rare situations, you may have to remove the module
    asked:
      - Do we have to uninstall the product whose driver destabilises SQL Server?
      - Is removal of a filter driver the usual fix or the last resort?
      - When is it necessary to take the antivirus off a database server?
      - Does Microsoft recommend removing security software from SQL Server?

  - id: kb2033238.known-modules
    kind: statement
    says: Certain modules and filter drivers of CrowdStrike, McAfee, NetLib, Sophos and Trend Micro, and the PI OLEDB provider, can cause performance and consistency issues in SQL Server.
    section: List of filter drivers and modules that can cause the issues
    words: filter drivers and modules that can cause the performance issues
    asked:
      - Which antivirus modules are known to cause SQL Server problems?
      - Is UMPPC.dll or SOPHOS_DETOURED.dll in sqlservr.exe a known issue?
      - Can McAfee or Trend Micro cause error 17883 or access violations?
      - Which filter drivers hurt SQL Server performance?
