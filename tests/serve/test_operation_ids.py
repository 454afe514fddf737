"""An operation's id is the name of its handler, and of a method in generated clients. So renaming a handler would break those."""

import pytest

from supportable.serve.api.openapi import description

pytestmark = pytest.mark.quick

RELEASED_IDS = """
accept_risk add_event add_reading add_waiver attached check_fleet count_systems create_deployment create_fleet delete_deployment
delete_fleet enrol_node export fleet_answers forecast_fleet get_calendar get_case get_clause get_deployment get_fleet get_letter
get_next get_plan get_policy get_system get_timeline health import_case join_systems judge keep_system list_audit_entries
list_cases list_changes list_deployments list_facts list_fleets list_life_cycles list_nodes list_policies list_readings list_risks
list_sources list_systems merge_deployment open_case packet plan_fleet plan_system search_rules search_tables send_report
split_system systems_csv undo_reading update_deployment update_fleet withdraw_risk
"""


def test_released_operations_keep_their_ids():
    ids = {operation["operationId"] for path in description()["paths"].values() for operation in path.values()}

    assert set(RELEASED_IDS.split()) - ids == set()
