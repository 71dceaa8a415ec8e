import Debezium
import Foundation

/// Stores Debezium's events on the disk, so that they are accepted whatever the state of the cluster.
///
/// Debezium gives up after a few seconds of refusals, so booking must not stand between an event and its answer.
actor DebeziumInbox {
    private let tables: [EventTable]
    private let decoder: EventDecoder
    private let destination: any Destination
    private var last: Int64?
    /// The tables of which an event was stored since the start.
    private var storedTables: Set<String> = []
    /// The newest event that concerns no row of the store.
    ///
    /// It waits for the next write, and so costs none.
    private var passedOver: ChangeEvent?
    /// The time of Debezium's last request, or of the start.
    private(set) var lastHeard = ContinuousClock.now

    init(_ settings: SourceSettings, destination: any Destination) {
        tables = settings.eventTables
        decoder = EventDecoder(tables: tables.map { ($0.name, $0.wanted) })
        self.destination = destination
    }

    /// Stores the events of a request's body, or returns false if the body isn't JSON.
    ///
    /// `others` are the inboxes of the other locations in the same database.
    nonisolated func receive(
        _ body: Data,
        sharedWith others: [DebeziumInbox] = []
    ) async throws -> Bool {
        guard let events = decoder.events(in: body) else { return false }
        for inbox in [self] + others { try await inbox.store(events) }
        return true
    }

    private func store(_ events: [ChangeEvent]) async throws {
        lastHeard = .now
        let stored = last == nil ? try await destination.record(Record.lastEvent) : nil
        var number = last ?? stored.flatMap { Int64($0) } ?? 0
        var records: [String: String?] = [:]
        var paths: Set<String> = []
        for given in events {
            let isWanted = given.table.isEmpty || tables.contains { $0.mayConcern(given) }
            let event = isWanted ? given : given.stripped
            let isNewTable = !storedTables.contains(event.path) && paths.insert(event.path).inserted
            guard
                event.operation != .other || isNewTable
                    || (event.snapshotPart ?? .middle) != .middle
            else {
                passedOver = event
                continue
            }
            for one in [passedOver.take(), event].compactMap(\.self) {
                number += 1
                records[Record.inbox + padded(number)] = try one.recordText()
            }
        }
        last = number
        guard !records.isEmpty else { return }
        records[Record.lastEvent] = "\(number)"
        try await destination.store(records)
        storedTables.formUnion(paths)
    }
}

extension Encodable {
    /// Returns the value as the text of a record.
    func recordText() throws -> String {
        String(decoding: try JSONEncoder().encode(self), as: UTF8.self)
    }
}

extension Decodable {
    init(recordText text: String) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(text.utf8))
    }
}
