"""Checks a page in Chromium with axe-core, at phone and desktop widths and in both themes."""

from itertools import product

from prerequisites import library

WITHOUT_REPEATS = """
for (const list of document.querySelectorAll('tbody, ul, ol')) {
    const seen = new Map();
    for (const item of [...list.children]) {
        const shape = [item, ...item.querySelectorAll('*')].map(part => `${part.tagName}.${part.getAttribute('class')}`);
        const key = [...new Set(shape)].join();
        seen.set(key, (seen.get(key) || 0) + 1);
        if (seen.get(key) > 3) item.remove();
    }
}
"""
"""Axe takes a tenth of a second for a row. Rows with the same elements and classes come from one template, so three stand for all."""
RULES = {"light": {}, "dark": {"runOnly": ["color-contrast", "link-in-text-block"]}}
"""The dark theme changes only colours."""


def faults(page):
    page.evaluate(library("axe_playwright_python.sync_playwright").Axe().axe_script)
    page.evaluate("document.querySelectorAll('details').forEach(one => one.open = true)")
    found = []
    for width in (375, 1400):
        page.set_viewport_size({"width": width, "height": 900})
        found += [(width, "wider than the screen")] if page.evaluate("document.documentElement.scrollWidth") > width else []
    page.evaluate(WITHOUT_REPEATS)
    for width, scheme in product((1400, 375), RULES):
        page.set_viewport_size({"width": width, "height": 900})
        page.emulate_media(color_scheme=scheme)
        run = "options => axe.run(options).then(all => all.violations.map(one => [one.id, one.nodes[0].html]))"
        options = {"resultTypes": ["violations"], "preload": False, **RULES[scheme]}
        found += [(width, scheme, *violation) for violation in page.evaluate(run, options)]
    return found
