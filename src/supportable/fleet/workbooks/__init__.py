"""The table or workbook of `fleet check --answers`."""
