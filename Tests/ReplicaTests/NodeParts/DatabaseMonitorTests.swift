import LedgerDatabase
import SQLiteSupport
import Testing

@testable import Node
@testable import Replica

struct DatabaseMonitorTests {
    private func at(_ milliseconds: UInt64) -> NodeInstant {
        NodeInstant(nanoseconds: (1_000 + milliseconds) * 1_000_000)
    }

    @Test func `a slow database transaction counts as a stall only once the backlog is half full`()
    {
        var watch = DatabaseMonitor(timeoutMilliseconds: 1_000)
        for time in stride(from: UInt64(0), to: 60_000, by: 100) {
            watch.check(backlog: 49, of: 100, at: at(time))
            #expect(watch.trouble == nil)
        }
        #expect(watch.waited(at: at(60_000)) == 60_000_000_000)
        watch.check(backlog: 50, of: 100, at: at(60_000))
        #expect(watch.trouble == .stalled)
    }

    @Test func `database activity postpones a stall verdict, but does not clear one`() {
        var watch = DatabaseMonitor(timeoutMilliseconds: 1_000)
        watch.check(backlog: 60, of: 100, at: at(0))
        watch.note(activityCount: 1, at: at(600))
        watch.note(activityCount: 1, at: at(1_500))
        watch.check(backlog: 60, of: 100, at: at(1_500))
        #expect(watch.trouble == nil)
        watch.check(backlog: 60, of: 100, at: at(1_600))
        #expect(watch.trouble == .stalled)
        watch.note(activityCount: 2, at: at(1_700))
        watch.check(backlog: 60, of: 100, at: at(1_700))
        #expect(watch.trouble == .stalled)
    }

    @Test
    func `a database that shows activity gets ten times the timeout before it counts as stalled`() {
        var watch = DatabaseMonitor(timeoutMilliseconds: 1_000)
        for time in stride(from: UInt64(0), to: 15_000, by: 100) {
            watch.note(activityCount: Int(time), at: at(time))
            watch.check(backlog: 60, of: 100, at: at(time))
            #expect(watch.trouble == (time < 10_000 ? nil : .stalled), "\(time)")
        }
    }

    @Test func `the monitor periodically looks for processes that lock a stalled database`() {
        var watch = DatabaseMonitor(timeoutMilliseconds: 1_000)
        watch.check(backlog: 60, of: 100, at: at(0))
        var asks = watch.shouldFindHolders(at: at(0))
        #expect(!asks)
        watch.check(backlog: 60, of: 100, at: at(1_000))
        asks = watch.shouldFindHolders(at: at(1_000))
        #expect(asks)
        asks = watch.shouldFindHolders(at: at(1_100))
        #expect(!asks)
        watch.heldBy("process 7 (sqlite3)")
        watch.check(backlog: 70, of: 100, at: at(1_100))
        #expect(watch.trouble == .held)
        asks = watch.shouldFindHolders(at: at(3_000))
        #expect(asks)
        watch.committed(at: at(3_100))
        watch.check(backlog: 70, of: 100, at: at(3_100))
        #expect(watch.trouble == nil)
        #expect(watch.holders == nil)
    }

    @Test func `a full disk is reported at once, and cleared by the next successful commit`() {
        var watch = DatabaseMonitor(timeoutMilliseconds: 1_000)
        watch.failed(DatabaseError(.full, "no room"))
        watch.check(backlog: 1, of: 100, at: at(0))
        #expect(watch.trouble == .full)
        let asks = watch.shouldFindHolders(at: at(5_000))
        #expect(!asks)
        watch.committed(at: at(5_000))
        watch.check(backlog: 0, of: 100, at: at(5_000))
        #expect(watch.trouble == nil)
        #expect(watch.waited(at: at(9_000)) == 0)
    }

    @Test
    func `processes with an open SQLite transaction are found in the system's list of file locks`()
    {
        let locks = """
            1: POSIX  ADVISORY  READ 4711 fe:01:262157 123 123
            1: -> POSIX  ADVISORY  WRITE 99 fe:01:262157 123 123
            2: POSIX  ADVISORY  READ 4712 fe:01:262157 128 128
            3: POSIX  ADVISORY  WRITE 4713 fe:01:262157 120 120
            4: POSIX  ADVISORY  READ 4714 fe:01:262158 124 124
            5: FLOCK  ADVISORY  WRITE 4715 fe:01:262157 0 EOF
            6: POSIX  ADVISORY  READ -1 fe:01:262157 124 124
            """
        #expect(FileHolders.processes(in: locks, inode: 262157) == [4711, 4713])
    }
}
