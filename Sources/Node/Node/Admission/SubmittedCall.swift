import Ledger
import NIOCore
import NodeInterface

/// The encoded requests of one call, on their way into the log.
struct SubmittedCall {
    /// Is called once for each entry, with its index.
    typealias Completion = (Int, SubmitVerdict) -> Void

    /// Whose they are, and what their bytes don't show.
    struct Label {
        /// Nil: of several.
        var actor: Actor?
        /// Those that commands name: they work on all their lines.
        var documents: [Document.Name] = []
    }

    /// About what a line takes in an entry that carries it.
    static let lineBytes = 16

    let entries: [[UInt8]]
    let actor: Actor?
    let deadline: NIODeadline
    let done: Completion
    let bytes: Int
    /// Its bytes, if it carried the lines of the long documents that it names.
    let weight: Int
    /// In the ``BulkLane`` each entry counts as so many bytes longer; there a document is never taken for short.
    let surcharge: Int

    /// `knownLines` are those of the label's documents that are ``LongDocuments``.
    init(
        _ entries: [[UInt8]],
        _ label: Label,
        knownLines: Int,
        deadline: NIODeadline,
        done: @escaping Completion
    ) {
        self.entries = entries
        actor = label.actor
        self.deadline = deadline
        self.done = done
        bytes = entries.reduce(0) { $0 + $1.count }
        weight = bytes + knownLines * Self.lineBytes
        let lines = max(knownLines, label.documents.count * LongDocuments.linesMin)
        surcharge = lines * Self.lineBytes / max(entries.count, 1)
    }

    func refuse(_ result: SubmitResult) {
        for index in entries.indices { done(index, .result(result)) }
    }
}

extension SubmittedCall.Label {
    init(_ requests: [Request]) {
        let first = requests.first?.actor
        actor = requests.dropFirst().allSatisfy { $0.actor == first } ? first : nil
        for request in requests { add(request.command) }
    }

    private mutating func add(_ command: Command) {
        switch command {
        case .extend(let it): documents.append(.reservation(it.reservation))
        case .confirm(let it): documents.append(.reservation(it.reservation))
        case .fulfill(let it): documents.append(.reservation(it.reservation))
        case .release(let it): documents.append(.reservation(it.reservation))
        case .returnGoods: documents += command.returnedTo
        case .shipTransfer(let it): documents.append(.transfer(it.transfer))
        case .receiveTransfer(let it): documents.append(.transfer(it.transfer))
        case .cancelTransfer(let it): documents.append(.transfer(it.transfer))
        case .batch(let batch): for command in batch.commands { add(command) }
        default: break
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
