import AgentCore
import Glibc
import Ledger

extension AgentClock {
    /// Reads this machine's clocks.
    static func read() -> AgentClock {
        AgentClock(
            wall: LogTime(microseconds: microseconds(of: CLOCK_REALTIME)),
            steady: Milliseconds(microseconds(of: CLOCK_BOOTTIME) / 1_000)
        )
    }

    private static func microseconds(of clock: clockid_t) -> UInt64 {
        var time = timespec()
        clock_gettime(clock, &time)
        return UInt64(clamping: time.tv_sec) * 1_000_000 + UInt64(clamping: time.tv_nsec) / 1_000
    }
}
