"""The rows into which every inventory is translated, one for each system. Start with `normal_form.py`."""
