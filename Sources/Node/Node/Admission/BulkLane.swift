import DequeModule
import Ledger
import NIOCore
import NodeInterface

/// Lets long submissions into the log piece by piece, so that other callers' requests get between.
///
/// Entries are applied in their order, and a sale behind megabytes of them would wait for seconds. What the same
/// actor submits later stays behind.
final class BulkLane {
    private final class Bulk {
        let actor: Actor?
        let surcharge: Int
        let deadline: NIODeadline
        let done: SubmittedCall.Completion
        var entries: Deque<[UInt8]>
        /// The place of the first of them in the submission.
        var next = 0
        /// What the rest is told once an entry went unanswered, since it may count on that one.
        var refusal: SubmitResult?

        init(_ submitted: SubmittedCall) {
            entries = Deque(submitted.entries)
            (actor, surcharge) = (submitted.actor, submitted.surcharge)
            deadline = submitted.deadline
            done = submitted.done
        }
    }

    static let longBytes = 2 * BulkWindow.wideBytes

    private let bytesMax: Int
    private let now: () -> NIODeadline
    private var window = BulkWindow()
    private var bulks = Deque<Bulk>()
    private var actors = WaitingActors()
    private var waitingBytes = 0
    private var unansweredBytes = 0
    private var isStoredSincePiece = false

    init(bytesMax: Int, now: @escaping () -> NIODeadline) {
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
    func takes(_ submitted: SubmittedCall) -> Bool {
        guard submitted.entries.count > (bulks.isEmpty ? 1 : 0) else { return false }
        let length = submitted.bytes + submitted.entries.count * submitted.surcharge
        let isLong = submitted.entries.count > 1 && length >= Self.longBytes
        guard isLong || actors.mayInclude(submitted.actor) else {
            if !bulks.isEmpty { window.share() }
            return false
        }
        guard waitingBytes + submitted.bytes <= bytesMax else {
            submitted.refuse(.overloaded)
            return true
        }
        if bulks.isEmpty { window = BulkWindow() }
        waitingBytes += submitted.bytes
        actors.insert(submitted.actor)
        bulks.append(Bulk(submitted))
        return true
    }

    /// Fills the window, the oldest submission first.
    func advance(handIn: Admission.HandIn) {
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
            let lengths = piece.map { $0.count + bulk.surcharge }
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
            taken += entry.count + bulk.surcharge
            waitingBytes -= entry.count
            piece.append(entry)
        }
        bulk.next += piece.count
        if bulk.entries.isEmpty {
            bulks.removeFirst()
            actors.remove(bulk.actor)
        }
        return piece
    }
}
