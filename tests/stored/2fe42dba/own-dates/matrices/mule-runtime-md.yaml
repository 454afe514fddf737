# Made by `supportable policy import-dates`; import again instead of editing.
matrix: own-dates-mule-runtime-md.releases
document: own-dates-mule-runtime-md
section: releases
words: "[the day its support ends, as the file says]"
unlisted: unknown
unlisted_why: The file may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows_from: {until: support}
