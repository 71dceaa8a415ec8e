import Debezium

/// What is remembered of a row that Debezium has reported, by which repeated events are found.
///
/// One position for the whole source wouldn't do, because PostgreSQL sends transactions in the order of their commits,
/// and their positions interleave.
struct SeenRow: Codable {
    /// What a movement has done to the ledger.
    enum Fate: String, Codable {
        case booked, quarantined
        /// A count includes the row, so it is in no report.
        case counted
    }

    /// The milliseconds by which a repeated event may be later than a newer one, because MySQL dates statements by
    /// their start, and not by the time at which they get their lock.
    private static let clockSlack: UInt64 = 60_000

    /// The position of the last change, or an empty string if only a snapshot has shown the row.
    private(set) var position = ""
    private(set) var time: UInt64 = 0
    /// The time of the last snapshot that showed the row.
    private(set) var snapshotTime: UInt64 = 0
    /// The hashes of the changes at `position`.
    private var changes: [String]?
    /// The hash of all of the row's columns.
    private(set) var digest: String?
    /// The row's values, while it exists and is the store's.
    var values: [String: String]?
    /// In a record without values: a movement's fingerprint, or the balance that was booked.
    var summary: String?
    /// For a balance: the ``EventState/generation`` in which the row was seen.
    var generation: Int?
    var fate: Fate?
    /// For a movement: its number in the order of arrival, and the millisecond at which it was written, if known.
    var number: Int64?, writtenAt: Int64?
    /// For a movement: whether it was ever updated or deleted.
    var wasChanged: Bool?

    init(_ record: String?) throws {
        guard let record else { return }
        guard !record.hasPrefix("{") else {
            self = try SeenRow(recordText: record)
            return
        }
        let parts = record.split(separator: " ", omittingEmptySubsequences: false)
        guard parts.count >= 4 else { return }
        (time, snapshotTime) = (UInt64(parts[0]) ?? 0, UInt64(parts[1]) ?? 0)
        summary = parts[2].isEmpty ? nil : String(parts[2])
        position = parts[3...].joined(separator: " ")
    }

    /// Takes an event as the row's last, or returns false if it is a repeat.
    mutating func advance(to event: ChangeEvent) throws(SourceRestored) -> Bool {
        let change = "\(event.beforeDigest ?? "")>\(event.afterDigest ?? "")"
        let isSnapshot = event.operation == .snapshot
        // Compressed MySQL transactions and Oracle give several changes one position.
        let isTie = !isSnapshot && event.position == position
        let isUnseen = isTie && changes?.contains(change) == false
        if !event.position.isEmpty, isUnseen || event.position < position,
            event.time > time + Self.clockSlack
        {
            throw SourceRestored(
                evidence:
                    "a new event for \(event.table) has the log position of a booked one, or an earlier one"
            )
        }
        if isSnapshot {
            // A transaction that was open during the snapshot has an earlier position, so that isn't remembered.
            guard event.time > snapshotTime else { return false }
            snapshotTime = event.time
        } else if isTie {
            // A transaction may make one change twice. If a repeat is taken for that, the events after it undo it.
            let continues =
                event.operation == .update && digest != nil && event.beforeDigest == digest
            guard isUnseen || continues else { return false }
            if isUnseen { changes?.append(change) }
        } else {
            guard event.position > position else { return false }
            (position, time, changes) = (
                event.position, min(event.time, UInt64(Int64.max)), [change]
            )
        }
        digest = event.afterDigest
        return true
    }
}
