import DequeModule
import Ledger
import NIOCore

/// Lets long submissions into the log piece by piece, so that other callers' requests get between.
///
/// Entries are applied in their order, and a sale behind megabytes of them would wait for seconds. What the same
/// actor submits later stays behind; a submission of several actors (nil) may be anybody's.
final class BulkLane {
    typealias Completion = (Int, SubmitVerdict) -> Void

    /// Whose a submission is, and what its bytes don't show.
    struct Label {
        var actor: Actor?
        /// Each entry counts as so many bytes longer.
        var surcharge = 0
    }

    private final class Bulk {
        let label: Label
        let deadline: NIODeadline
        let done: Completion
        var entries: Deque<[UInt8]>
        /// The place of the first of them in the submission.
        var next = 0
        /// What the rest is told once an entry went unanswered, since it may count on that one.
        var refusal: SubmitResult?

        init(
            _ entries: [[UInt8]],
            _ label: Label,
            _ deadline: NIODeadline,
            _ done: @escaping Completion
        ) {
            self.entries = Deque(entries)
            self.label = label
            self.deadline = deadline
            self.done = done
        }
    }

    static let longBytes = 2 * BulkWindow.wideBytes

    private let bytesMax: Int
    private let now: () -> NIODeadline
    private var window = BulkWindow()
    private var bulks = Deque<Bulk>()
    /// How many of them each actor has.
    private var actors: [Actor?: Int] = [:]
    private var waitingBytes = 0
    private var unansweredBytes = 0
    private var isStoredSincePiece = false

    init(bytesMax: Int, now: @escaping () -> NIODeadline = NIODeadline.now) {
        self.bytesMax = bytesMax
        self.now = now
    }

    /// Half of the window at least is free, so that pieces are worth a write.
    ///
    /// A database that is behind gets one for each of its commits: short entries can make rows faster than any disk
    /// takes them, and others who keep it busy must not shut the lane.
    func isDue(isStoreBehind: Bool) -> Bool {
        !bulks.isEmpty && unansweredBytes <= window.bytes / 2
            && (isStoredSincePiece || !isStoreBehind)
    }

    /// The database has committed.
    func stored() { isStoredSincePiece = true }

    /// False for a submission that need not wait.
    func takes(
        _ entries: [[UInt8]],
        _ label: Label,
        deadline: NIODeadline,
        done: @escaping Completion
    ) -> Bool {
        guard entries.count > (bulks.isEmpty ? 1 : 0) else { return false }
        let bytes = entries.reduce(0) { $0 + $1.count }
        let isLong = entries.count > 1 && bytes + entries.count * label.surcharge >= Self.longBytes
        guard isLong || hasWaiting(of: label.actor) else {
            if !bulks.isEmpty { window.share() }
            return false
        }
        guard waitingBytes + bytes <= bytesMax else {
            for index in entries.indices { done(index, .result(.overloaded)) }
            return true
        }
        if bulks.isEmpty { window = BulkWindow() }
        waitingBytes += bytes
        actors[label.actor, default: 0] += 1
        bulks.append(Bulk(entries, label, deadline, done))
        return true
    }

    private func hasWaiting(of actor: Actor?) -> Bool {
        !bulks.isEmpty && (actor == nil || actors[actor] != nil || actors[nil] != nil)
    }

    /// Fills the window, the oldest submission first.
    func advance(handIn: ([[UInt8]], NIODeadline, @escaping Completion) -> Void) {
        let begun = now()
        isStoredSincePiece = false
        while unansweredBytes < window.bytes, let bulk = bulks.first {
            let refusal = bulk.refusal ?? (bulk.deadline <= begun ? .overloaded : nil)
            let first = bulk.next
            let piece = takePiece(
                of: bulk,
                bytes: refusal == nil ? window.bytes - unansweredBytes : .max
            )
            if let refusal {
                for place in piece.indices { bulk.done(first + place, .result(refusal)) }
                continue
            }
            let lengths = piece.map { $0.count + bulk.label.surcharge }
            unansweredBytes += lengths.reduce(0, +)
            handIn(piece, bulk.deadline) { [self] place, verdict in
                unansweredBytes -= lengths[place]
                switch verdict {
                case .result(.answered), .boundary:
                    if place == 0 { window.note(trip: now() - begun) }
                case .result(.overloaded): bulk.refusal = .overloaded
                case .result: bulk.refusal = .noLeader
                }
                bulk.done(first + place, verdict)
            }
        }
    }

    /// The next entries of the oldest submission, until they have so many bytes.
    private func takePiece(of bulk: Bulk, bytes: Int) -> [[UInt8]] {
        var piece: [[UInt8]] = []
        var taken = 0
        while taken < bytes, let entry = bulk.entries.popFirst() {
            taken += entry.count + bulk.label.surcharge
            waitingBytes -= entry.count
            piece.append(entry)
        }
        bulk.next += piece.count
        if bulk.entries.isEmpty {
            bulks.removeFirst()
            actors[bulk.label.actor] = actors[bulk.label.actor].flatMap { $0 > 1 ? $0 - 1 : nil }
        }
        return piece
    }
}

extension BulkLane.Label {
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
