package import LedgerQueries
import Synchronization

/// A journal row that all subscribers share, so that it is decoded and encoded only once.
package final class SharedChange: Sendable {
    package let entry: HistoryEntry
    private let encoded = Mutex<[UInt8]?>(nil)

    package init(_ entry: HistoryEntry) { self.entry = entry }

    /// Returns the row's encoding, which the first caller computes.
    package func encoded(_ encode: (HistoryEntry) -> [UInt8]) -> [UInt8] {
        encoded.withLock { encoded in
            if let bytes = encoded { return bytes }
            let bytes = encode(entry)
            encoded = bytes
            return bytes
        }
    }
}
