"""The usual wordings reach the article's table, and a source that is not Microsoft's own page says so."""

from urllib.parse import urlsplit

import pytest

from shipped import shipped_packs
from supportable import Advisor


@pytest.mark.parametrize("words", ["with no service pack", "without a service pack", "without any service packs", "(no SP)"])
def test_no_service_pack_is_the_first_release(words):
    answer = Advisor().ask(f"Exchange 2007 Enterprise {words} on Windows Server 2008 with MSCS", as_of="2026-12-28").answer

    assert "kb810986.versions-in-table" in [problem.clause for problem in answer.findings] and not answer.not_understood


def test_an_exchange_document_at_another_site_names_its_author_or_says_that_it_is_a_copy():
    own_sites = ("microsoft.com", "technet.com", "microsoft.github.io", "github.com")
    packs = [pack for pack in shipped_packs() if pack.id.startswith("microsoft-exchange")]
    elsewhere = [document for pack in packs for document in pack.documents if not urlsplit(document.address).netloc.endswith(own_sites)]

    assert elsewhere and [document.id for document in elsewhere if not document.author] == []
