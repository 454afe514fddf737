# A sample mapping for an invented catalogue.
issuer: contoso-storage
subject: Arrays that Contoso Storage lists for failover clusters
document:
  id: contoso-interoperability
  title: Interoperability list
  address: "file: list.csv"
  published: 2025-03-01
listed: {label: listed, level: full, why: The list calls these combinations supported.}
not_listed: {label: not listed, level: unsupported, why: The list says that what it does not name is not supported.}
unlisted: fails
unlisted_why: The list says that it is complete.
of: components
only: {components.kind: storage-array}
columns:
  components.vendor: Maker
  components.model: Model
  components.firmware: {column: Firmware, match: equal-or-later}
  components.driver: Driver
id: Part
dates: {from: Listed, until: Withdrawn}
