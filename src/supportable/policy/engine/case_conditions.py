"""The conditions of a support case that a duty may name in `when` and `until`."""

CASE_CONDITIONS = {
    "case-open": "a case is open",
    "issue-related-to-workload": "the issue is related to the provider's product",
    "incompatibility-believed": "an incompatibility of {component} and the application is reasonably believed to be the cause",
    "cause-being-determined": "the cause is being determined",
    "not-reproduced-in-full-environment": "the issue could not be reproduced in a fully supported environment",
    "reproduced-in-full-environment": "the issue was reproduced in a fully supported environment",
    "less-drastic-efforts-failed": "less drastic efforts did not resolve the issue",
    "reasonable-basis": "there is a reasonable basis to believe that {component} may be the cause",
    "grounds-for-removal": "less drastic efforts failed, and there is a reasonable basis to believe that {component} may be the cause",
    "justified-removal-declined": "the customer declined a removal for which there were grounds",
    "referred-after-declining": "the customer declined a removal for which there were grounds, and was referred to {maker}",
    "removal-not-done": "the customer was asked for removal and {component} was not removed",
    "removal-done": "the customer removed {component}, as it was asked to",
    "vendor-involved": "another vendor is involved",
    "information-requested": "the customer asks for troubleshooting information",
    "component-changed": "a major component of the cluster was changed or updated",
    "known-issue": "the support provider recognises the issue as a known one",
    "component-ruled-out": "{component} was ruled out as the cause",
    "reproduction-requested": "the customer was asked to reproduce the issue without {component}",
    "appears-without-component": "the issue also appears without {component}",
    "gone-without-component": "the issue does not appear without {component}",
}
"""The description of each condition. `{component}` is the third-party component that the case is about."""
