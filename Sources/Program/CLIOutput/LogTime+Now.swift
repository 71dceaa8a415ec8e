import Foundation
package import Ledger

extension LogTime {
    /// What this machine's clock says.
    package static var now: LogTime {
        LogTime(microseconds: UInt64(max(0, Date().timeIntervalSince1970) * 1_000_000))
    }
}
