"""The pages, with one module per subject and its templates beside it. Every page works without JavaScript."""
