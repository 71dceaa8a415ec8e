import CLIOutput
import ConnectSupport
import JSON
import Ledger
import LedgerClient
import ServiceLifecycle

/// Turns changes of the list of open conflicts into events, and stores them until every endpoint has them.
///
/// The journal doesn't name the conflicts that a row opens or closes, so it can't serve as their outbox.
actor ConflictWatcher: Component {
    nonisolated let name = "conflict events"
    private let client: EstoqueClient
    private let database: WebhookDatabase
    /// The names of the endpoints that receive conflict events.
    private let endpoints: [String]
    private var lastPosition: Position?
    private var problem: String?

    init(client: EstoqueClient, database: WebhookDatabase, endpoints: [String]) {
        (self.client, self.database, self.endpoints) = (client, database, endpoints)
    }

    func status() -> ComponentStatus { ComponentStatus(problem: problem, metrics: []) }

    func run() async throws {
        try? await cancelWhenGracefulShutdown {
            while true {
                await self.poll()
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func poll() async {
        do {
            // A node that lags would make a conflict seem to close and open again.
            let position = try await client.currentPosition()
            if position != lastPosition {
                try await database.recordConflicts(await openConflicts(from: position))
                lastPosition = position
            }
            try await database.dropConflictEvents(deliveredTo: endpoints)
            problem = nil
        } catch {
            problem = "\(error)"
        }
    }

    private func openConflicts(from position: Position) async throws -> [ConflictNotice] {
        var notices: [ConflictNotice] = []
        try await PageRequest.large(from: position).forEachPage {
            try await client.conflicts($0)
        } body: { conflicts, measures in
            notices += conflicts.map { ConflictNotice($0, measures) }
        }
        return notices
    }
}

/// What the events about one conflict say.
struct ConflictNotice: Equatable, Sendable {
    /// The conflict's id, which the ledger uses again for a later conflict at the same level.
    var id: String
    var openedTime: LogTime
    var location: LocationID
    /// The conflict as JSON text.
    var details: String

    /// Returns the event for the conflict's opening or closing, which was noticed at `time`.
    func event(_ type: EventType, at time: LogTime, number: Int64) -> WebhookEvent {
        WebhookEvent(
            id: "evt_\(openedTime.microseconds)_\(id)_\(type.rawValue)".replacing(".", with: "-"),
            type: type,
            key: "\(type.group) \(id)",
            locations: [location],
            origin: .conflictTable(number),
            time: time,
            body:
                #"{"type":"\#(type.rawValue)","timestamp":"\#(time.text)","data":{"conflict":\#(details)}}"#
        )
    }
}

extension ConflictNotice {
    fileprivate init(_ open: OpenConflict, _ measures: Measures) {
        self.init(
            id: open.id.description,
            openedTime: open.conflict.openedTime,
            location: open.conflict.location,
            details: open.json(measures).rendered
        )
    }
}
