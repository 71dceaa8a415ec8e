"""How a check is declared, and how it says that a tool is missing."""
import os

import pytest


def check(function):
    """Makes pytest collect the function. Its name says what holds, and its parameters are fixtures."""
    function.__test__ = True
    return function


def missing(reason):
    """Skips the running check because a tool is not installed. CI installs every tool, so there the check fails."""
    __tracebackhide__ = True
    if os.environ.get("CI") == "true":
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason)
