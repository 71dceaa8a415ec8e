"""How long writes stop when a leader is killed, measured in the same way for every server."""
import contextlib
import sys
import time
from collections.abc import Callable

# A server may hold a request that went to the dead leader for seconds, so each try is given up early.
TRY_SECONDS = 0.05


def pause_after(kill: Callable[[], None], write: Callable[[float], None]) -> float:
    """Returns the milliseconds from the kill until a follower acknowledges a write. `write` takes a timeout in seconds."""
    # The cluster settles first, as one would that has been running.
    for _ in range(20):
        write(10)
        time.sleep(0.05)
    kill()
    killed_at = time.monotonic()
    while time.monotonic() < killed_at + 30:
        with contextlib.suppress(OSError):
            write(TRY_SECONDS)
            return (time.monotonic() - killed_at) * 1_000
        time.sleep(0.005)
    sys.exit("No write was acknowledged within 30 s of the leader's death.")
