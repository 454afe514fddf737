# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "own-dates"
issuer: application-vendor
subject: "End dates from ours.csv, jenkins.md, mule-runtime.md"
life_cycle: true
revision: "2027-01-05"
tiers:
  - {id: within-life-cycle, label: within its life cycle, level: full, why: The last day of support has not passed.}
  - {id: ended, label: past the end of its life cycle, level: unsupported, why: The file gives this date as the end of support.}
documents:
  - id: own-dates-ours-csv
    title: "End dates in ours.csv"
    author: Your own list
    address: "ours.csv"
    revision: "a file without a date"
    retrieved: "2027-01-05"
    confidence: secondary
  - id: own-dates-jenkins-md
    title: "End dates in jenkins.md"
    author: Your own list
    address: "jenkins.md"
    revision: "a file without a date"
    retrieved: "2027-01-05"
    confidence: secondary
  - id: own-dates-mule-runtime-md
    title: "End dates in mule-runtime.md"
    author: Your own list
    address: "mule-runtime.md"
    revision: "a file without a date"
    retrieved: "2027-01-05"
    confidence: secondary
