import Replica

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// The machine's clocks, which the node's loop reads and passes to the core as data.
enum SystemClock {
    /// Returns the monotonic time, including time spent suspended (`CLOCK_BOOTTIME`).
    static func monotonic() -> NodeInstant {
        NodeInstant(nanoseconds: read(CLOCK_BOOTTIME))
    }

    /// Returns the microseconds since the Unix epoch, from which a leader derives the timestamps of entries.
    static func wallMicroseconds() -> UInt64 {
        read(CLOCK_REALTIME) / 1_000
    }

    private static func read(_ clock: clockid_t) -> UInt64 {
        var time = timespec()
        let result = clock_gettime(clock, &time)
        precondition(result == 0, "both clocks exist on every Linux since 2.6.39")
        return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
    }
}
