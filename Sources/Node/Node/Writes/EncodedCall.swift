import Ledger
import NIOCore
import NodeInterface

/// The requests of one call as log entries, with what the write scheduler must know about them.
///
/// It is made on the caller's thread, so that a long batch isn't encoded on the node's loop.
struct EncodedCall: Sendable {
    /// A command works on all lines of a document that it names, and counts as if it carried 16 of them.
    private static let documentCost = 256

    var entries: [[UInt8]]
    var options = SubmitOptions()
    var streams: [Int] = []
    var extraCost = 0
    /// Whether it is a store's submission of facts, which has metrics of its own.
    var isFacts = false

    init(entry: [UInt8]) { entries = [entry] }

    /// A stream is one store's facts, or the requests of one actor on one connection.
    init(_ requests: [Request], _ options: SubmitOptions) {
        entries = requests.map { $0.entry }
        self.options = options
        let documents = requests.reduce(0) { $0 + $1.command.namedDocuments.count }
        extraCost = documents * Self.documentCost / max(requests.count, 1)
        if requests.count == 1, case .submitFacts(let command) = requests[0].command {
            isFacts = true
            streams = [command.location.hashValue]
        } else if let connection = options.connection {
            for index in requests.indices
            where index == 0 || requests[index].actor != requests[index - 1].actor {
                var stream = Hasher()
                stream.combine(connection)
                stream.combine(requests[index].actor)
                streams.append(stream.finalize())
            }
        }
    }
}

extension Request {
    /// The bytes of its log entry, which the leader stamps later.
    var entry: [UInt8] {
        var entry: [UInt8] = []
        entry.reserveCapacity(192)
        LedgerEntry.encode(self, into: &entry)
        return entry
    }
}
