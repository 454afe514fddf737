# The words with which the name of a server is that of a client, a driver, a tool or an update. They are in lower case and without
# punctuation, and their plurals count too.

# After the product's name, or before "for": `SQL Server 2012 Native Client`, `VSS Writer for SQL Server 2019`.
parts: [
  client, driver, tool, odbc, jdbc, ole db, oledb, connector, lib, library, setup, installer, utility, utilities, documentation,
  common file, shared feature, shared management, database engine shared, database client, system clr type, management studio, management object, browser, vss writer, localdb,
  compact, clr type, t sql, transact sql, scriptdom, data tier, data tier application, policies, books online, batch parser, connection info, dmf, xevent,
  diagnostic, full text, distributed replay, data quality, master data, development studio, backward compatibility, adomd, analysis services adomd,
  analysis management object, rs add in, rs addin,
  upgrade advisor, migration assistant, workbench,
]

# They may stand beside those, but make no part by themselves: `SQL Server 2008 Setup Support Files`.
beside_parts: [
  native, instant, odbc, oracle, microsoft, sql, data, management, admin, administration, client, command line, support, file,
  bootstrap, extension, common, component, service, compiler, language, language pack, search, app, framework, express,
  edition, business intelligence, bi, rsfx, controller, net, j, python, only, installed, package, runtime, sdk, devel, dev,
  english, enu, deutsch, deu, français, fra, amd64, el, object, preview,
]

# Only before "for": `GDR 6164 for SQL Server 2014`.
parts_for: [update, hotfix, service pack, gdr, provider]

# Before "for", these end the name of a program of its own, whose version follows: `Veeam Explorer for PostgreSQL 12.1`.
programs_for: [explorer, agent, plug in, plugin, add in, adapter, module, management pack]
