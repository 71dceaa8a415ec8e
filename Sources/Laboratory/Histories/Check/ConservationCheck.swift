import Ledger

/// Checks that units neither appear nor vanish.
///
/// Once a level has settled, its units on hand must equal what came in less what went out, and its reserved units must
/// equal the open reservations. The check uses only reads that begin after the level's last command has returned, and
/// only levels whose commands were all answered. It proves less than the search, but needs no model.
struct ConservationCheck {
    private struct LevelID: Hashable {
        let sku: SKU
        let location: LocationID
    }

    /// The quantities that the history implies for one stock level.
    fileprivate struct Balance {
        var onHand: Quantity = 0
        /// The units of confirmed reservations, which unlike `held` can't expire.
        var confirmed: Quantity = 0
        var held: Quantity = 0
        var lastEnd = HistoryInstant(nanoseconds: 0)
        var isUnclear = false
    }

    let indexed: IndexedHistory

    func faults() -> [HistoryFault] {
        // This check can't add up the effect of commands that aren't modelled.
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
                    // No answer shows what became of the replaced reservation, so its levels can't be checked.
                    for line in lines[id] ?? [] {
                        let place = LevelID(sku: line.sku, location: line.location)
                        balances[place, default: Balance()].isUnclear = true
                    }
                }
            case .version?, .refused?, nil: break
            case .counted?, .sale?, .transfer?, .offer?, .batch?, .erased?, .supplier?,
                .purchaseOrder?:
                break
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
            case .requested, .confirmed: balances[place, default: Balance()].confirmed += line.open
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
    /// The lines whose units on hand this command changes if it succeeds, each with the direction of the change.
    fileprivate var moves: [(line: StockLine, sign: Quantity)] {
        switch self {
        case .receive(let command): command.lines.map { ($0, 1) }
        case .adjust(let command): command.lines.map { ($0, 1) }
        case .sell(let command): command.lines.map { ($0, -1) }
        default: []
        }
    }

    /// Returns the lines that this command may affect, given the lines of each reservation.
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
