"""What most checks import."""
import time

from checking import check, missing

__all__ = ["check", "eventually", "missing"]


def eventually(condition, seconds, what):
    """Waits until `condition` gives something true, and returns it."""
    began = time.monotonic()
    while True:
        value = condition()
        if value:
            return value
        waited = time.monotonic() - began
        assert waited < seconds, f"not within {seconds} s: {what}"
        # Each try takes processor time from the nodes, so a long wait tries less often.
        time.sleep(min(0.02 + waited / 20, 0.25))
