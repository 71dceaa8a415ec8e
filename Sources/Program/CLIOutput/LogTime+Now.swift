import Foundation
package import Ledger

extension LogTime {
    /// The current time on this machine's wall clock.
    package static var now: LogTime {
        LogTime(microseconds: UInt64(max(0, Date().timeIntervalSince1970) * 1_000_000))
    }
}
