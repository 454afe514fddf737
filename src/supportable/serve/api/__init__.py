"""The API under `/api/v1`, with one module per subject. `openapi` generates its description from the same routes."""
