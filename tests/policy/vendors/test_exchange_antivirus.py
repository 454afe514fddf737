"""Microsoft withdrew four antivirus exclusions for Exchange, because they can hide web shells."""


def test_the_reply_names_the_withdrawn_exclusions_and_links_to_the_current_list(command):
    """The copy that was read still lists them."""
    reply = " ".join(command("ask", "Should I exclude w3wp.exe from antivirus on Exchange SE?", "--as-of", "2026-12-28").stdout.split())

    assert "removing those for w3wp.exe, PowerShell.exe, Inetsrv and Temporary ASP.NET Files" in reply
    assert "learn.microsoft.com/exchange/antispam-and-antimalware" in reply and "windows-antivirus-software.md" not in reply
