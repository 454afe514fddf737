# What evidence shows of a Windows cluster.

fields:
  cluster.validation_report:
    kind: text
    meaning: the name of a validation report in the evidence; its result is not read
    label: validation report
    collect: {how: 'the newest report in `%SystemRoot%\Cluster\Reports`', platform: windows}
