# A sample, written for this project.
deployment: fabrikam-2016
workload: {product: exchange-server, release: "2016", cumulative_update: 23, topology: none}
cluster: none
directory: {oldest_server_release: windows-server-2016, newest_server_release: windows-server-2022, forest_functional_level: windows-server-2016}
nodes:
  - {name: MAIL1, os: {release: windows-server-2016, edition: standard}, dotnet: "4.8", windows_management_framework_added: false}
