# Made by `supportable policy import-dates`; import again instead of editing.
matrix: own-dates-ours-csv.releases
document: own-dates-ours-csv
section: releases
words: "[the day its support ends, as the file says]"
unlisted: unknown
unlisted_why: The file may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows_from: {until: support}
