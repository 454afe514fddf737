# What the answer and the tools need to know of single products.

release_fields:
  - field: nodes.nutanix_aos_version
    name: Nutanix AOS
