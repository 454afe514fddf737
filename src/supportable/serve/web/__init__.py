"""The HTTP layer: access checks, input validation, and the dispatch of each request as a `Call`."""
