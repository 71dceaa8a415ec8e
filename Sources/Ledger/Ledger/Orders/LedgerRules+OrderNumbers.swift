/// The rules that keep the numbers of the shop's own orders unique.
///
/// An order that was paid elsewhere belongs to another source. Its reservation id contains its source and its number,
/// so it needs no rule here.
extension LedgerRules {
    /// Whether one of the shop's own orders has this number and is not retired; a cancelled order keeps its number.
    static func isTaken<State: LedgerRows>(
        _ number: Reference,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        guard origin.featureVersion >= .fourthRelease else { return false }
        for id in try state.orders(numbered: number) {
            guard let order = try state.reservation(id) else { continue }
            if order.orderReference == number, !order.isFromAnotherSource { return true }
        }
        return false
    }

    /// Returns a generated number for the order that the next journal row confirms.
    ///
    /// It gets a suffix if a client has already chosen the same text for another order.
    static func freeOrderNumber<State: LedgerRows>(
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Reference {
        let plain = orderNumber(state.header, origin)
        var (number, suffix) = (plain, 1)
        while try isTaken(number, origin, &state) {
            suffix += 1
            number = Reference(unchecked: "\(plain)-\(suffix)")
        }
        return number
    }
}

extension Reservation {
    /// Whether the order has the id and the owner that ``BookPaidOrder`` gives it.
    var isFromAnotherSource: Bool {
        guard let orderReference, owner == Owner(kind: .order, reference: Reference(to: id))
        else { return false }
        return id.text.drop { $0 != ":" } == ":\(orderReference)"
    }
}
