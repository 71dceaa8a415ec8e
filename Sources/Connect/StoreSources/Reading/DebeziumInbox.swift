import Debezium
import Foundation

/// Stores Debezium's events on the disk, so that they are accepted whatever the state of the cluster.
///
/// Debezium gives up after a few seconds of refusals, so booking must not stand between an event and its answer.
actor DebeziumInbox {
    private let decoder: EventDecoder
    private let destination: any Destination
    private var last: Int64?

    init(_ settings: SourceSettings, destination: any Destination) {
        let tables = [
            settings.movements.map { ($0.origin, $0.wanted) },
            settings.balances.map { ($0.origin, $0.wanted) },
            settings.products.map { ($0.origin, $0.wanted) },
        ]
        // One table often has both the products and their balances.
        let wanted = Dictionary(tables.compactMap(\.self)) { first, second in
            WantedTable(
                columns: first.columns + second.columns,
                scales: first.scales.merging(second.scales) { $1 }
            )
        }
        decoder = EventDecoder(tables: wanted)
        self.destination = destination
    }

    /// Stores the events of a request's body, or returns false if the body isn't JSON.
    func receive(_ body: Data) async throws -> Bool {
        guard let events = decoder.events(in: body) else { return false }
        guard !events.isEmpty else { return true }
        let stored = last == nil ? try await destination.record(Record.lastEvent) : nil
        var number = last ?? stored.flatMap { Int64($0) } ?? 0
        var records: [String: String?] = [:]
        for event in events {
            number += 1
            records[Record.inbox + padded(number)] = String(
                decoding: try JSONEncoder().encode(event),
                as: UTF8.self
            )
        }
        last = number
        records[Record.lastEvent] = "\(number)"
        try await destination.store(records)
        return true
    }
}
