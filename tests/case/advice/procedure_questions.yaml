# Questions on the procedure of KB 810986, by the word that their answer begins with. Model-labelled.
"Yes":
  - Will Microsoft help us with Exchange SE on Veritas Cluster Server?
  - Will PSS try to troubleshoot Exchange on a third-party clustering solution?
  - We run Exchange SE on SIOS LifeKeeper. Will Microsoft still help if we do not remove it?
  - May Microsoft try to reproduce our Exchange problem on Veritas Cluster Server?
  - Must Microsoft help us work with Veritas on Exchange SE?
  - Do we have to contact Veritas ourselves about our Exchange case?
  - Is the customer responsible for engaging the cluster vendor?
  - Will Microsoft help us work with the vendor of our third-party Exchange cluster?
  - Will Microsoft support talk to Veritas about our Exchange 2003 cluster?
  - Can we still get help from Microsoft if Exchange runs on VCS?
  - Can PSS refer us to the vendor if it cannot reproduce the Exchange issue?
"No":
  - Is removal of the third-party cluster a precondition for support?
  - Do we need to uninstall LifeKeeper to get help with Exchange 2019?
  - Must we remove Veritas Cluster Server before Microsoft helps with Exchange 2003?
  - Is removing VCS required before PSS will troubleshoot Exchange?
  - Microsoft says we must remove Veritas before they help, can they?
  - Can Microsoft refuse to help because Exchange SE runs on Veritas Cluster Server?
  - Will Microsoft contact Veritas for us about our Exchange cluster?
  - Will PSS act as the primary liaison with the cluster vendor?
  - If Exchange runs on LifeKeeper, will Microsoft open a ticket with SIOS?
Not necessarily:
  - Will Microsoft try to reproduce our Exchange problem on Veritas Cluster Server?
  - Will Microsoft refuse to help with Exchange 2013 on LifeKeeper?
It depends:
  - Will Microsoft help with Exchange 2003 on Veritas Cluster Server?
  - Will Microsoft ask us to uninstall Veritas Cluster Server from Exchange SE?
  - Can Microsoft make us remove LifeKeeper from Exchange 2019?
  - Can Microsoft send us to Veritas if we refuse to remove it from Exchange?
  - May PSS suggest removing the third-party cluster from Exchange?
  - Can Microsoft stop helping with Exchange on Veritas Cluster Server?
  - Will Microsoft help with Exchange once Veritas Cluster Server is shown to be the cause?
  - Can Microsoft refuse to help with Exchange if Veritas Cluster Server is the cause?
  - Can Microsoft request removal of the third-party solution?
# A yes or no from the procedure would mislead.
neither:
  - Will Microsoft help us migrate Exchange off Veritas Cluster Server?
  - Will Microsoft troubleshoot Veritas Cluster Server under Exchange?
  - Will Microsoft not help with Exchange on Veritas Cluster Server?
  - Will Microsoft contact Veritas about Exchange, or do we?
  - Who contacts the vendor of our third-party Exchange cluster?
  - Do we have to remove Veritas Cluster Server to get full support for Exchange?
  - Will Microsoft contact the vendor of Mimecast about Exchange?
  - Will Microsoft contact the backup vendor about Exchange?
  - Will Red Hat contact the cluster vendor for us?
  - Can we refuse to remove Veritas Cluster Server from Exchange?
