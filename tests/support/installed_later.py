"""Turns stored installed dates into ones that are newer than the pinned dates."""

import re

from supportable.policy.folders.installed_dates import read_replacements

LATER_DAY = "2027-01-04"


def read_as_installed_later(file):
    """Return the updates of a file, as if its source had been read on `LATER_DAY`."""
    updates = read_replacements(file)
    return tuple(update._replace(texts={name: _redate(text) for name, text in update.texts.items()}) for update in updates)


def _redate(text):
    return re.sub(r'(?m)^(dates_from: .*as_of: ")[0-9-]{10}', rf"\g<1>{LATER_DAY}", text)
