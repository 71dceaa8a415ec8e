import DequeModule
import Ledger

/// How far an endpoint has come in the journal and in the table of conflict events.
struct Progress: Equatable, Sendable {
    /// The place in the journal, or nil for a new endpoint.
    var journal: JournalCursor?
    var conflictNumber: Int64 = 0
}

/// The events that were read for one endpoint and are not delivered yet, oldest first.
struct EventQueue: Sendable {
    /// The number of events at which reading pauses, which bounds the memory for any backlog.
    static let capacity = 20_000

    private let mode: WebhookSettings.Mode
    private var events: Deque<WebhookEvent> = []
    /// The progress after the last event that was read.
    private(set) var read: Progress
    /// The progress from before a waiting request to resynchronize.
    private var beforeResync: Progress?

    init(mode: WebhookSettings.Mode, progress: Progress) { (self.mode, read) = (mode, progress) }

    var first: WebhookEvent? { events.first }
    var isFull: Bool { events.count >= Self.capacity }

    /// Adds the events that lie between ``read`` and `progress`.
    mutating func append(_ new: [WebhookEvent], through progress: Progress) {
        if beforeResync == nil, new.contains(where: { $0.type == .resyncRequired }) {
            beforeResync = delivered
        }
        read = progress
        guard mode == .latest, !new.isEmpty else { return events.append(contentsOf: new) }
        var keys: Set<String> = []
        let latest = new.reversed().filter { keys.insert($0.key).inserted }.reversed()
        events.removeAll { keys.contains($0.key) }
        events.append(contentsOf: latest)
    }

    mutating func removeFirst() {
        if events.removeFirst().type == .resyncRequired,
            !events.contains(where: { $0.type == .resyncRequired })
        {
            beforeResync = nil
        }
    }

    /// The progress from which a restarted connector reads every waiting event again.
    var delivered: Progress {
        if let beforeResync { return beforeResync }
        var progress = read
        for event in events.reversed() {
            switch event.origin {
            case .journal(let position):
                progress.journal?.position = Position(position.rawValue - 1)
            case .conflictTable(let number): progress.conflictNumber = number - 1
            case .connector: break
            }
        }
        return progress
    }
}
