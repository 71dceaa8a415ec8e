import Ledger
import NIOCore
import NodeInterface

/// The requests of one call, encoded as log entries, with the details that the write scheduler needs.
///
/// Encoding happens on the caller's thread, so that a long batch doesn't occupy the node's loop.
struct EncodedCall: Sendable {
    /// The extra cost, equal to 16 lines, for each document that a command names, because it processes all of its
    /// lines.
    private static let documentCost = 256

    var entries: [[UInt8]]
    var options = SubmitOptions()
    var streams: [Int] = []
    var extraCost = 0
    /// Whether the call is a store's submission of facts, which has its own metrics.
    var isFacts = false

    init(entry: [UInt8]) { entries = [entry] }

    /// Encodes the requests and assigns their ordered streams: one per store for facts, else one per actor and
    /// connection.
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
    /// The request encoded as a log entry, without the timestamp that the leader adds later.
    var entry: [UInt8] {
        var entry: [UInt8] = []
        entry.reserveCapacity(192)
        LedgerEntry.encode(withCurrentFlags, into: &entry)
        return entry
    }

    /// The request as the rules must see it, with the flags that only old log entries lack.
    var withCurrentFlags: Request {
        var request = self
        request.handlesMeasured = true
        request.movesUnchangedLines = command.replacesHold
        return request
    }
}
