package import Ledger
import LedgerAPI
import LedgerClient

/// The current ledger rows that the commands of a batch refer to.
package struct CurrentState: Sendable {
    /// The SKUs that were looked up, whether or not the items exist.
    private(set) var skus: Set<SKU> = []
    private(set) var items: [SKU: Item] = [:]
    private(set) var levels: [LevelIdentifiers: StockLevel] = [:]
    private var locations: [LocationID: Location] = [:]
    private(set) var offers: [LevelIdentifiers: Offer] = [:]
    private var reservations: [ReservationID: Reservation] = [:]
    /// The measures in which messages state quantities.
    let measures: Measures

    /// Fetches the rows that `commands` refer to, and those that the completions of `incomplete` need.
    ///
    /// With `exactly`, reservations are fetched too. Otherwise they are assumed to be new, which is faster; the ledger
    /// refuses any that already exist.
    package init(
        of commands: [Command],
        completing incomplete: [Command] = [],
        _ reader: some LedgerReader,
        from position: Position,
        exactly: Bool,
        measures: Measures,
        callSize: Int = ImportLimits.initialCallSize
    ) async throws {
        self.measures = measures
        var counted: Set<LevelIdentifiers> = []
        var locationIDs: Set<LocationID> = []
        var keys: Set<LevelIdentifiers> = []
        var holds: Set<ReservationID> = []
        for command in incomplete {
            if case .setOffer(let offer) = command { skus.insert(offer.sku) }
            guard case .adjust(let adjust) = command else { continue }
            counted.formUnion(adjust.lines.map(\.level))
        }
        for command in commands {
            switch command {
            case .upsertItem(let item): skus.insert(item.sku)
            case .upsertLocation(let location): locationIDs.insert(location.id)
            case .setOffer(let offer):
                keys.insert(LevelIdentifiers(offer.sku, at: offer.location))
            case .reserve(let reserve): holds.insert(reserve.reservation)
            case .count(let count):
                // Only a count below its book value can make the stock negative.
                for line in count.lines where line.counted < line.book {
                    counted.insert(LevelIdentifiers(line.sku, at: line.location))
                }
            default: continue
            }
        }
        items = try await reader.items(skus, from: position, callSize: callSize)
        levels = try await reader.levels(counted, from: position, callSize: callSize)
        locations = try await reader.read(locationIDs) {
            try await $0.location($1, from: position)
        }
        offers = try await reader.read(keys) {
            try await $0.offer($1.sku, at: $1.location, from: position)
        }
        guard exactly else { return }
        reservations = try await reader.read(holds) {
            try await $0.reservation($1, from: position)
        }
    }

    /// Returns the command to send, reduced to what it changes, or nil if the ledger is already in that state.
    package func remaining(of command: Command) throws(Rejection) -> Command? {
        switch command {
        case .upsertItem(let item):
            return try item.completed(over: items[item.sku]).map(Command.upsertItem)
        case .upsertLocation(let location):
            var edit = try location.completed(over: locations[location.id])
            edit?.defaultTimeZone = TimeZones.local
            return edit?.command
        case .setOffer(let offer):
            let key = LevelIdentifiers(offer.sku, at: offer.location)
            return offer.completed(over: offers[key]).map(Command.setOffer)
        case .count(let count):
            for line in count.lines { try check(line) }
            return command
        case .reserve(let reserve):
            guard let present = reservations[reserve.reservation] else { return command }
            guard reserve.isSame(as: present) else {
                throw Rejection(.reservationExists(reserve.reservation))
            }
            return nil
        default: return command
        }
    }

    /// Refuses a count that would make the stock negative, because its book value can't have been right.
    private func check(_ line: CountLine) throws(Rejection) {
        let name = LevelIdentifiers(line.sku, at: line.location)
        guard line.counted < line.book, let level = levels[name] else { return }
        // If the level's version has changed, leave it to the ledger to refuse the line.
        guard line.bookVersion == nil || line.bookVersion == level.version,
            level.onHand + line.counted - line.book < 0
        else { return }
        let label = measures[line.sku].label
        throw Rejection(
            .belowZero,
            """
            counted \(label(line.counted)) against a book value of \(label(line.book)), but the stock on hand is \
            \(label(level.onHand)) and would become \(label(level.onHand + line.counted - line.book)): correct the \
            book value, or export the list again
            """
        )
    }
}

extension Reserve {
    /// Returns whether an existing reservation has the same owner and the same quantities as this command.
    fileprivate func isSame(as present: Reservation) -> Bool {
        var units: [LevelIdentifiers: Quantity] = [:]
        for line in lines { units[line.level, default: 0] += line.quantity }
        for line in present.lines {
            units[LevelIdentifiers(line.sku, at: line.location), default: 0] -= line.requested
        }
        return owner == present.owner && units.values.allSatisfy { $0 == 0 }
    }
}
