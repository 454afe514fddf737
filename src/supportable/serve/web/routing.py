"""Finds the routes at a path."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.routing import compile_path

from supportable.serve.web.calls import Route


class Router:
    """Paths are matched as they were sent, before decoding, because the id of a case may contain a slash."""

    def __init__(self, routes: Sequence[Route]) -> None:
        self._routes = [(compile_path(route.path)[0], route) for route in routes]

    def at(self, path: str) -> dict[str, tuple[Route, dict[str, str]]]:
        """Return, by method, each route at a path with the still encoded values of its parameters."""
        routes_by_method = {}
        for pattern, route in self._routes:
            if match := pattern.match(path):
                routes_by_method[route.method] = (route, match.groupdict())
        return routes_by_method
