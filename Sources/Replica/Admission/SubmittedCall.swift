import Ledger
import NIOCore

/// The encoded requests of one call, on their way into the log.
struct SubmittedCall {
    /// Is called once for each entry, with its index.
    typealias Completion = (Int, SubmitVerdict) -> Void

    /// Whose they are, and what their bytes don't show.
    struct Label {
        /// Nil: of several.
        var actor: Actor?
        /// Each entry counts as so many bytes longer.
        var surcharge = 0
    }

    let entries: [[UInt8]]
    let label: Label
    let deadline: NIODeadline
    let done: Completion
    let bytes: Int

    init(_ entries: [[UInt8]], _ label: Label, deadline: NIODeadline, done: @escaping Completion) {
        self.entries = entries
        self.label = label
        self.deadline = deadline
        self.done = done
        bytes = entries.reduce(0) { $0 + $1.count }
    }

    func refuse(_ result: SubmitResult) {
        for index in entries.indices { done(index, .result(result)) }
    }
}

extension SubmittedCall.Label {
    /// A command that names a document works on all its lines, which are not known here: some eighty are assumed.
    private static let documentBytes = 1 << 10

    init(_ requests: [Request]) {
        let first = requests.first?.actor
        actor = requests.dropFirst().allSatisfy { $0.actor == first } ? first : nil
        let documents = requests.reduce(0) { $0 + $1.command.namedDocuments }
        surcharge = documents * Self.documentBytes / max(requests.count, 1)
    }
}

extension Command {
    fileprivate var namedDocuments: Int {
        switch self {
        case .extend, .confirm, .fulfill, .release, .returnGoods, .shipTransfer, .receiveTransfer,
            .cancelTransfer:
            1
        case .batch(let batch): batch.commands.reduce(0) { $0 + $1.namedDocuments }
        default: 0
        }
    }
}
