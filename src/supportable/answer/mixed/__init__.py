"""Judges clusters whose nodes differ. Each kind of node is judged as if all nodes were like it, and the worst decides."""
