"""Finds what each phrase and name states when taken alone: a product, a release, a feature, a vendor.

In: the cleaned text.
Out: a `TextReading`: facts and topics, each with the words that it was read from.
Start with `extracting`.
"""
