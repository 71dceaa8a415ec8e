/// The units that a `Fulfill` or `Release` takes from each line of a reservation, or the command's refusal.
enum OpenLines {
    /// The current reservation, and the quantity to take from each of its lines.
    case taken(Reservation, [Quantity])
    case refused(Refusal)
}

/// The SKU and location that identify a line.
struct LineName: Hashable, SlotKey {
    let sku: SKU
    let location: LocationID

    var slotHash: Int { hashValue }
}

/// Sums a command's lines by SKU and location; the `known` pairs come first, in their order, and then any others.
struct LineSums {
    private(set) var names: [LineName]
    private(set) var quantities: [Quantity]

    init(_ lines: [StockLine], known: [LineName]) {
        names = known
        quantities = [Quantity](repeating: 0, count: known.count)
        var table = SlotTable<LineName>()
        for line in lines {
            let name = LineName(sku: line.sku, location: line.location)
            if let slot = table.slot(of: name, in: names, by: \.self) {
                quantities[slot] += line.quantity
            } else {
                names.append(name)
                quantities.append(line.quantity)
            }
        }
    }

    /// Returns the sums that exceed the matching quantity in `left`, which is 0 for a line that was not known.
    func excesses(over left: [Quantity]) -> [Shortage] {
        quantities.indices.compactMap { slot in
            let available = slot < left.count ? left[slot] : 0
            guard quantities[slot] > available else { return nil }
            return Shortage(
                sku: names[slot].sku,
                location: names[slot].location,
                requested: quantities[slot],
                available: available
            )
        }
    }
}

extension LedgerRules {
    /// Matches a command's lines with a reservation's open units; an empty list selects all open units.
    ///
    /// `extras` is empty, or has for each line the most by which the command may exceed its open units.
    static func openLines<State: LedgerRows>(
        _ lines: [StockLine],
        of id: ReservationID,
        plus extras: [Quantity] = [],
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> OpenLines {
        guard let reservation = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        switch reservation.state {
        case .held, .confirmed, .requested: break
        case .expired: return .refused(.reservationExpired(id))
        case .fulfilled, .released: return .refused(.reservationClosed(id, reservation.state))
        }
        guard !lines.isEmpty else { return .taken(reservation, reservation.lines.map { $0.open }) }
        return match(lines, with: reservation, plus: extras)
    }

    /// Matches a command's lines with a reservation's open and waiting units; an empty list selects all of them.
    static func outstandingUnits<State: LedgerRows>(
        _ lines: [StockLine],
        of id: ReservationID,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> OpenLines {
        let all = try openLines([], of: id, &state, &changes)
        guard case .taken(let reservation, _) = all else { return all }
        return lines.isEmpty
            ? .taken(reservation, reservation.lines.map { $0.outstanding })
            : match(lines, with: reservation, plus: reservation.lines.map { $0.waiting })
    }

    /// Sums the requested lines and checks them against the open units; a line not in the reservation has none.
    private static func match(
        _ lines: [StockLine],
        with reservation: Reservation,
        plus extras: [Quantity]
    ) -> OpenLines {
        let sums = LineSums(lines, known: reservation.lineNames)
        var limits = reservation.lines.map { $0.open }
        for (index, extra) in extras.enumerated() { limits[index] += extra }
        let excesses = sums.excesses(over: limits)
        guard excesses.isEmpty else { return .refused(.exceedsOpenQuantity(excesses)) }
        return .taken(reservation, sums.quantities)
    }
}
