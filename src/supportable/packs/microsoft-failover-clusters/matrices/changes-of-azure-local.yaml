matrix: azure-local-validation.changes
document: azure-local-validation
section: Specific validation scenarios
words: you must run cluster validation
unlisted: unknown
unlisted_why: The page requires a validation after changes, and is written for 21H2 and 22H2; none for later releases was found.
columns: [changes.validated_by]
rows:
  - {id: validated, changes.validated_by: {present: true}}
