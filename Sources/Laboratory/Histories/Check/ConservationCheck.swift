import Ledger

/// Units neither appear nor vanish: once everything has settled, what is on hand is what came less what
/// went, and what is reserved is what is still promised.
///
/// Looks at reads that begin after the last command on their level has returned, at levels of which
/// every command was answered. Says less than the search, but needs no model to say it.
struct ConservationCheck {
    private struct LevelID: Hashable {
        let sku: SKU
        let location: LocationID
    }

    /// The quantities that the history implies for one stock level.
    fileprivate struct Balance {
        var onHand: Quantity = 0
        /// Promised for certain, and promised until holds expire.
        var confirmed: Quantity = 0
        var held: Quantity = 0
        var lastEnd = HistoryInstant(nanoseconds: 0)
        var isUnclear = false
    }

    let indexed: IndexedHistory

    /// Everything that is wrong.
    func faults() -> [HistoryFault] {
        // What other commands move is not added up here.
        guard indexed.requests.allSatisfy(\.command.isModelled) else { return [] }
        let balances = settle()
        return indexed.reads.compactMap { read in
            guard case .level(let sku, let location) = read.subject,
                case .level(let level?) = read.report.value,
                let known = balances[LevelID(sku: sku, location: location)], !known.isUnclear,
                let asOf = read.completeAsOf, asOf > known.lastEnd
            else { return nil }
            let promised = known.confirmed...(known.confirmed + known.held)
            let isFine =
                level.onHand == known.onHand && promised.contains(level.reserved + level.allotted)
            guard !isFine else { return nil }
            return HistoryFault(
                .stockNotConserved,
                "commands add up to \(known.onHand) on hand and \(promised.lowerBound) to "
                    + "\(promised.upperBound) promised: " + indexed.summary(for: [read.call]),
                calls: [read.call]
            )
        }
    }

    private func settle() -> [LevelID: Balance] {
        var balances: [LevelID: Balance] = [:]
        var latest: [ReservationID: Reservation] = [:]
        var lines: [ReservationID: [StockLine]] = [:]
        for request in indexed.requests {
            guard case .reserve(let reserve) = request.command else { continue }
            lines[reserve.reservation, default: []] += reserve.lines
        }
        for request in indexed.requests {
            for line in request.command.touchedLines(lines) {
                let place = LevelID(sku: line.sku, location: line.location)
                balances[place, default: Balance()].note(request)
            }
            switch request.answer?.outcome {
            case .levels?:
                for (line, sign) in request.command.moves {
                    let place = LevelID(sku: line.sku, location: line.location)
                    balances[place, default: Balance()].onHand += sign * line.quantity
                }
            case .reservation(let observed)?:
                if latest[observed.id].map({ $0.version < observed.version }) ?? true {
                    latest[observed.id] = observed
                }
                if case .reserve(let reserve) = request.command, let id = reserve.replaces {
                    // What it left of the other one, no answer tells.
                    for line in lines[id] ?? [] {
                        let place = LevelID(sku: line.sku, location: line.location)
                        balances[place, default: Balance()].isUnclear = true
                    }
                }
            case .version?, .refused?, nil: break
            case .counted?, .sale?, .transfer?, .offer?, .batch?: break
            case .store?, .facts?, .allotments?, .done?: break
            }
        }
        for reservation in latest.values { Self.count(reservation, in: &balances) }
        return balances
    }

    private static func count(_ reservation: Reservation, in balances: inout [LevelID: Balance]) {
        for line in reservation.lines {
            let place = LevelID(sku: line.sku, location: line.location)
            balances[place, default: Balance()].onHand -= line.fulfilled
            switch reservation.state {
            case .confirmed: balances[place, default: Balance()].confirmed += line.open
            case .held: balances[place, default: Balance()].held += line.open
            case .fulfilled, .released, .expired: break
            }
        }
    }
}

extension ConservationCheck.Balance {
    fileprivate mutating func note(_ request: ObservedRequest) {
        guard let end = request.end else {
            isUnclear = true
            return
        }
        lastEnd = max(lastEnd, end)
    }
}

extension Command {
    /// What it moves if it succeeds, and in which direction.
    fileprivate var moves: [(line: StockLine, sign: Quantity)] {
        switch self {
        case .receive(let command): command.lines.map { ($0, 1) }
        case .adjust(let command): command.lines.map { ($0, 1) }
        case .sell(let command): command.lines.map { ($0, -1) }
        default: []
        }
    }

    /// Lines that it may have to do with, given those of each reservation.
    fileprivate func touchedLines(_ reserved: [ReservationID: [StockLine]]) -> [StockLine] {
        switch self {
        case .receive, .adjust, .sell: moves.map(\.line)
        case .reserve(let command):
            command.lines + (command.replaces.flatMap { reserved[$0] } ?? [])
        case .extend(let command): reserved[command.reservation] ?? []
        case .confirm(let command): reserved[command.reservation] ?? []
        case .fulfill(let command): reserved[command.reservation] ?? []
        case .release(let command): reserved[command.reservation] ?? []
        default: []
        }
    }
}
