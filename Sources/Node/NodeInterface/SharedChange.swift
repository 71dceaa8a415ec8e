package import LedgerQueries
import Synchronization

/// A journal row that all subscribers share, so that it is decoded and encoded only once.
package final class SharedChange: Sendable {
    package let entry: HistoryEntry
    private let encoded = Mutex<[Int: [UInt8]]>([:])

    package init(_ entry: HistoryEntry) { self.entry = entry }

    /// Returns the row's encoding in one of several forms, which the first caller for that form computes.
    package func encoded(form: Int = 0, _ encode: (HistoryEntry) -> [UInt8]) -> [UInt8] {
        encoded.withLock { encoded in
            if let bytes = encoded[form] { return bytes }
            let bytes = encode(entry)
            encoded[form] = bytes
            return bytes
        }
    }
}
