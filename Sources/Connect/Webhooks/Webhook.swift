package import ConnectSupport
import Foundation
package import Ledger
import LedgerClient
import ProcessSupport

/// What an operator can do with one endpoint, whether or not the connector is running.
package struct Webhook: Sendable {
    private let settings: WebhookSettings
    private let data: String

    package init(_ settings: WebhookSettings, data: String) {
        (self.settings, self.data) = (settings, data)
    }

    package func sendTestEvent() async throws {
        try await Endpoint.with(settings) { try await $0.send(.test()) }
    }

    /// Returns the events that were set aside, and the one that is being retried, oldest first.
    package func failures() async throws -> [FailedEvent] {
        try await existingDatabase()?.failures(of: settings.name) ?? []
    }

    /// Sends the events that were set aside, and returns their number; it stops at the first that fails again.
    package func replayFailures() async throws -> Int {
        guard let database = try existingDatabase() else { return 0 }
        let events = try await database.failures(of: settings.name).filter(\.isSetAside)
        try await Endpoint.with(settings) { endpoint in
            for (sent, event) in events.enumerated() {
                do throws(DeliveryFailure) {
                    try await endpoint.send(id: event.id, body: event.body)
                } catch {
                    throw CommandFailure("\(event.id): \(error). \(sent) earlier events were sent")
                }
                try await database.removeFailure(event.id, of: settings.name)
            }
        }
        return events.count
    }

    /// Sends the journal's events from after `position` until now, and returns their number.
    package func replay(after position: Position, from cluster: ClusterSettings) async throws -> Int
    {
        try await cluster.withClient { client in
            var reader = JournalReader(
                client: client,
                nodes: cluster.nodes,
                filter: settings.filter
            )
            let end = try await reader.present()
            var cursor = end
            cursor.position = position
            return try await Endpoint.with(settings) { endpoint in
                var count = 0
                while cursor.position < end.position {
                    let batch = try await reader.read(after: cursor)
                    try await send(batch.events, after: cursor.position, to: endpoint)
                    count += batch.events.count
                    cursor = batch.cursor
                }
                return count
            }
        }
    }

    private func send(
        _ events: [WebhookEvent],
        after position: Position,
        to endpoint: Endpoint
    ) async throws {
        for event in events {
            guard event.type != .resyncRequired else {
                throw CommandFailure(
                    "the nodes don't retain the changes after \(position.rawValue): choose a later position"
                )
            }
            do {
                try await endpoint.send(event)
            } catch {
                throw CommandFailure(
                    "\(event.id): \(error). Go on with --after \(position.rawValue)"
                )
            }
        }
    }

    /// Opens the database only if it exists, because a file that root created would lock the service out.
    private func existingDatabase() throws -> WebhookDatabase? {
        let path = Self.databasePath(in: data)
        if FileManager.default.fileExists(atPath: path) { return try WebhookDatabase(path: path) }
        guard errno == EACCES else { return nil }
        throw CommandFailure("\(data) can't be read: run the command as the connector's user")
    }

    static func databasePath(in data: String) -> String { "\(data)/webhooks.sqlite" }
}
