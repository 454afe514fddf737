"""Notifications by mail and webhook, in three steps. Each is one transaction, so a crash loses nothing.

1. An *event* is stored in the transaction that causes it (`events`, `reminders`), or together with a mark that says it was seen (`scans`).
2. `routing` turns the waiting events into one *message* for each recipient and kind (`content`), which waits in the `outbox`.
3. `notifier` delivers messages (`mail`, `webhook`) and records the result (`attempts`).

`events`, `reminders` and `outbox` are modules of `storage/`.
"""
