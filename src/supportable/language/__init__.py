"""English and German as far as questions need them: tokens, templates and word lists. Nothing here knows a vendor."""
