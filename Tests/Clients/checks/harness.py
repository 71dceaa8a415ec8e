"""What most checks import."""
import time

from checking import check, missing

__all__ = ["check", "eventually", "missing"]


def eventually(condition, seconds, what):
    """Waits until `condition` gives something true, and returns it."""
    deadline = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(0.02)
