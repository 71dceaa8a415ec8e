package import LedgerQueries
import Synchronization

/// A row of the journal as all who follow it share it: read, named and encoded once, however many there are.
package final class SharedChange: Sendable {
    package let entry: HistoryEntry
    private let encoded = Mutex<[UInt8]?>(nil)

    package init(_ entry: HistoryEntry) { self.entry = entry }

    /// The bytes that the first who asks makes of it; everybody must make the same.
    package func encoded(_ encode: (HistoryEntry) -> [UInt8]) -> [UInt8] {
        encoded.withLock { encoded in
            if let encoded { return encoded }
            let bytes = encode(entry)
            encoded = bytes
            return bytes
        }
    }
}
