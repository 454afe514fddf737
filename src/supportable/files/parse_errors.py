"""Turns a parser's exception into a reason for an error message."""

TOO_DEEP = "nested too deeply"


def describe_parse_error(error: BaseException) -> str:
    """Return why a text could not be parsed. Python's parsers report deep nesting as a limit of the interpreter.

    >>> describe_parse_error(RecursionError("maximum recursion depth exceeded")), describe_parse_error(ValueError("no digit"))
    ('it is nested too deeply', 'no digit')
    """
    return f"it is {TOO_DEEP}" if isinstance(error, RecursionError) else str(error)
