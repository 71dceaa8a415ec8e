import AgentCore
import Foundation
import Ledger

/// The names of the records that a store's reader keeps in the agent's database; those that end in `/` are prefixes.
enum Record {
    /// The kind of source that was read, which is present once the first load is booked.
    static let loaded = "loaded"
    /// The reason why the source isn't read until a recount.
    static let halted = "halted"
    /// The highest cursor that was read, and the fingerprint of its row.
    static let cursor = "cursor"
    /// By first cursor: the last cursor of a range that has had no rows, and the second since which it is watched.
    static let gap = "gap/"
    /// The position from which movements are watched, and the kind of their cursor.
    static let window = "movement-window"
    /// By position and key: a ``WatchedRow``.
    ///
    /// It sorts last, so that a poll reads no other records with it.
    static let watched = "watched/"
    /// By first SKU: an ``ExpectedBalance``.
    static let expected = "expected/"
    /// Present once the expected balances have started from the store's.
    static let compared = "compared"
    /// The millisecond of the last count.
    static let countedAt = "counted-at"
    /// The length of the file of lost movements.
    static let lostLength = "lost-length"
    /// The location's time zone, as it was last read.
    static let zone = "time-zone"
    /// By the store's code: the first SKU of the item that it stands for, and a further word if the code is no longer used.
    static let code = "code/"
    /// By the store's code: a hash of the product's title when the products were last read.
    static let title = "title/"
    /// By SKU: the safety stock that an item had before the store discontinued it.
    static let discontinued = "discontinued/"
    /// By reservation and SKU: the second at which an order line was written back with 0, and that line.
    static let closedOrder = "closed-order/"
    /// Present if the store may have lost what was written back.
    static let rewrite = "rewrite"
    /// By SKU: the balance that was read last, and its version.
    static let balance = "balance/"
    /// By number: an event from Debezium that isn't booked yet.
    static let inbox = "inbox/"
    static let lastEvent = "last-event"
    /// By section and key: the position, time and content of the last event for a row.
    static let row = "row/"
    /// By SKU: what the store last said about a product.
    static let product = "product/"
    /// The log position of the last price that came from the store.
    static let lastOffer = "last-offer"
    /// By SKU: present once the default safety stock has been considered.
    static let stocked = "stocked/"
    /// By id: a ``QuarantinedRow``, or the word that it was dismissed.
    static let quarantined = "quarantined/"
    /// The length of the quarantine file.
    static let quarantineLength = "quarantine-length"
    /// By reservation and SKU: the order line that was written back last.
    static let order = "order/"
    /// By SKU: the price that the store's database has received or reported last.
    static let price = "price/"
    /// By first SKU: which of a renamed item's SKUs the source has used last.
    static let sku = "sku/"

    /// The records that describe the source's state, and so are deleted for a recount.
    static let ofSourceState = [balance, inbox, row, product, price]
}

/// Where findings go and the reader's records come from: the store's agent, or the screen in a dry run.
protocol Destination: Sendable {
    /// The units of the items that are not sold by the piece, as far as they are known.
    var measures: Measures { get async }
    var names: ItemNames { get }
    /// Returns the zone of the source's times that have no offset.
    func timeZone() async throws -> TimeZone
    /// Returns the store's stock of an item in the ledger, or nil if that isn't known.
    func onHand(_ sku: SKU) async throws -> Quantity?
    func records(named names: [String]) async throws -> [String: String]
    /// Returns a page of all records, in name order after `name`.
    func records(after name: String) async throws -> [(name: String, text: String)]
    /// Returns the first SKUs of the items of which the ledger has stock at the store.
    func stockedItems() async throws -> [SKU]
    /// Returns the latest time of the ledger that is known to have passed.
    func ledgerTime() async throws -> LogTime
    /// Commits the findings' batch as a whole, or throws and commits none of it.
    ///
    /// It throws ``UnitsChanged`` if a quantity was read in another unit than its item has.
    func take(_ findings: Findings) async throws
}

extension Destination {
    var names: ItemNames { ItemNames() }

    func timeZone() async throws -> TimeZone { .gmt }

    func onHand(_ sku: SKU) async throws -> Quantity? { nil }

    /// Returns empty findings, with all that is needed to read rows into them.
    func findings() async throws -> Findings {
        Findings(measures: await measures, names: names, zone: try await timeZone())
    }

    func record(_ name: String) async throws -> String? { try await records(named: [name])[name] }

    /// Returns the first page of the records with a prefix, with their whole names.
    func firstRecords(_ prefix: String) async throws -> [(name: String, text: String)] {
        Array(try await records(after: prefix).prefix { $0.name.utf8.starts(with: prefix.utf8) })
    }

    /// Returns all records with a prefix, by the rest of their names.
    func records(prefixed prefix: String) async throws -> [String: String] {
        var found: [String: String] = [:]
        var last = prefix
        while true {
            let page = try await records(after: last)
            for (name, text) in page {
                guard name.utf8.starts(with: prefix.utf8) else { return found }
                found[String(decoding: name.utf8.dropFirst(prefix.utf8.count), as: UTF8.self)] =
                    text
            }
            guard let name = page.last?.name else { return found }
            last = name
        }
    }

    /// Deletes the records with a prefix, up to the first that isn't old.
    func deleteRecords(
        prefixed prefix: String,
        while isOld: (_ name: String, _ text: String) -> Bool = { _, _ in true }
    ) async throws {
        while true {
            let old = try await firstRecords(prefix).prefix { isOld($0.name, $0.text) }
            guard !old.isEmpty else { return }
            try await store(Dictionary(uniqueKeysWithValues: old.map { ($0.name, nil) }))
        }
    }

    /// Commits records without any facts.
    func store(_ records: [String: String?]) async throws {
        var findings = Findings()
        findings.batch.records = records
        try await take(findings)
    }
}

/// Reads one store's source.
protocol SourceReader {
    /// Books what is new, and returns true if the source has been read to its end.
    ///
    /// After a failure the reader must be replaced, because its state may be ahead of the records.
    mutating func read() async throws -> Bool
}
