"""A support case under KB 810986 that ends in a referral."""

from supportable import Advisor, Case

case = Case.open(Advisor(), "Exchange SE with SIOS LifeKeeper", "Databases stay offline", store="cases.sqlite")
case.record("effort", "Install the latest update", outcome="not-resolved")
print("May Microsoft refer you?", case.may("refer"))  # depends
case.trial("Exchange SE DAG on Windows Server 2022", "not-appeared")
print("And if its own cluster does not show the issue?", case.may("refer"))  # yes
case.act("Microsoft", "refer")
print("It refers you. Your next step:", case.next_step().words)  # engage SIOS
print("\n" + case.letter("referral"))
case.act("customer", "engage-vendor", "S-815")
case.act("Microsoft", "assist-customer-with-vendor")
case.close("referred")
