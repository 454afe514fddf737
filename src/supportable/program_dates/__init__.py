"""End dates of common programs and appliances, such as Tomcat or FortiOS. They are plain data, and no rule reads them.

Other packages ask `products/`.

| module | job |
| --- | --- |
| `records` | products with their names, their release cycles, and what distributions ship |
| `names` | takes a written name apart: words and versions |
| `packages` | takes a package apart, and says whose it is |
| `table` | finds the product for a whole name, in dictionaries |
| `cycles` | finds the cycles that a version belongs to |
| `labels` | finds the releases that are not only numbers, and code names |
| `generated` | the table of the other products of endoflife.date, which loads only when needed |
| `own_dates` | lays the dates in a user's packs over ours |
| `own_lists` | tells what a user's packs list, without the table |
| `installed` | reads the dates that `policy update --dates` has installed |
| `cadence` | finds the day from which a release without an announced end may have ended |
| `renewing` | reads and writes the cycles, which come from endoflife.date |
| `loading` | reads the files in `data/`, or their cached form |
"""
