/// The rules that give an order its number and its prices, and store it.
extension LedgerRules {
    /// Returns the number for the order that the next journal row confirms.
    ///
    /// The row's sequence number is unique without a separate counter. A restored ledger repeats sequence numbers, so
    /// there the time is added.
    static func orderNumber(_ header: LedgerHeader, _ origin: CommandOrigin) -> Reference {
        let number = "W\(header.journalSequence + 1)"
        guard origin.featureVersion >= .thirdRelease,
            header.position.rawValue >= Position.restoreGap
        else {
            return Reference(unchecked: number)
        }
        // Crockford's base 32 omits the letters that people confuse with digits.
        let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
        var seconds = header.logTime.microseconds / 1_000_000
        var digits: [Character] = []
        repeat {
            digits.append(alphabet[Int(seconds % 32)])
            seconds /= 32
        } while seconds > 0
        return Reference(unchecked: "\(number)-\(String(digits.reversed()))")
    }

    /// Records the current prices in an order that is being confirmed, unless the customer expected other prices.
    static func agreeOnPrices<State: LedgerRows>(
        of order: inout Reservation,
        for command: Confirm,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let expected = command.expectedPrices
        var prices: [Money?] = []
        // A till that has handed over a part of a hold has fixed that line's price.
        let fixed = origin.featureVersion >= .fourthRelease ? order.terms?.prices : nil
        for (index, line) in order.lines.enumerated() {
            let current = try price(at: levelKey(line, &state), &state)
            prices.append(fixed?[index] ?? current)
        }
        if !expected.isEmpty {
            let current = Dictionary(zip(order.lineNames, prices)) { first, _ in first }
            let changed = expected.compactMap { line -> LinePrice? in
                let found = current[LineName(sku: line.sku, location: line.location)]
                return found == .some(line.price)
                    ? nil : LinePrice(sku: line.sku, location: line.location, price: found ?? nil)
            }
            guard changed.isEmpty else { return .priceChanged(order.id, changed) }
        }
        let decimals = decimals(of: order, state)
        let policy = try orderPolicy(for: order, origin, &state)
        let payBy = policy.payBy(confirmedAt: state.header.logTime)
        order.agree(on: prices, decimals: decimals, payBy: payBy, origin.featureVersion)
        guard origin.featureVersion >= .fourthRelease else { return nil }
        guard !command.hasAmounts || !origin.actor.isVisitor else {
            return .malformed(
                "line_totals",
                "must be left out by a visitor, as must shipping and discount; confirm the order from your server"
            )
        }
        if let refusal = order.agree(onAmountsOf: command, decimals: decimals) { return refusal }
        // A store that sets stock aside buys nothing, and a shop without any prices charges in its own system.
        guard order.owner.kind != .store, let sku = order.unpricedItem,
            origin.actor.isVisitor || !order.agreedTotal.isEmpty
        else { return nil }
        return .itemNotPriced(sku)
    }

    /// Returns the policy that gives an order its time for payment.
    static func orderPolicy<State: LedgerRows>(
        for order: Reservation,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> OrderPolicy {
        // A store that sets stock aside for itself pays nothing, so its reservation has no deadline.
        var policy = order.owner.kind == .store ? OrderPolicy() : try state.orderPolicy()
        // Anybody can be a visitor, so a visitor's order must not take stock off sale for good.
        if policy.unpaidMinutes == 0, origin.featureVersion >= .fourthRelease,
            origin.actor.isVisitor
        {
            policy.unpaidMinutes = OrderPolicy.visitorUnpaidMinutes
        }
        return policy
    }

    /// Returns the refusal for an order whose total is too large to be shown, paid or refunded exactly.
    static func refusal(ofTotalOf order: Reservation, _ origin: CommandOrigin) -> Refusal? {
        guard origin.featureVersion >= .fourthRelease,
            order.agreedTotal.contains(where: { $0.amount.isTooLarge })
        else { return nil }
        return .malformed(
            "lines",
            "are worth 10^18 minor units or more; check the quantities and prices, or split the order"
        )
    }

    /// Returns the decimal places of each line's quantities, or an empty list in a ledger without measured items.
    static func decimals(of order: Reservation, _ state: borrowing some LedgerRows) -> [Int] {
        guard state.hasMeasuredItems else { return [] }
        var decimals: [Int] = []
        for line in order.lines { decimals.append(state.measure(of: line.sku).decimals) }
        return decimals
    }

    /// Returns the location's own price for the item, or else the item's price if it has one.
    private static func price<State: LedgerRows>(
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> Money? {
        if let own = try state.offer(key)?.price { return own }
        guard let item = try state.item(key.item), !item.currency.isEmpty else { return nil }
        return Money(amount: item.price, currency: item.currency)
    }

    /// Stores an order and returns it as the command's outcome; only here do the rules write recipients.
    ///
    /// From ``FeatureVersion/thirdRelease`` on, the recipient's text goes to the state separately, where it can be
    /// erased, and the order keeps only the redacted recipient.
    static func store<State: LedgerRows>(
        _ changed: consuming Reservation,
        previous: Reservation?,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) -> Outcome {
        if origin.featureVersion >= .fourthRelease { changed.noteUnsettled() }
        let order = changed
        guard origin.featureVersion >= .thirdRelease, let recipient = order.recipient else {
            state.setReservation(order, previous: previous)
            return .reservation(order)
        }
        let redacted = order.redacted
        state.setReservation(redacted, previous: previous)
        if previous?.recipient == nil {
            state.setRecipient(recipient, of: order.id)
            changes.recipients.append(RecipientChange(order: order.id, recipient: recipient))
        } else if !recipient.isRedacted {
            state.adoptRecipient(recipient, of: order.id)
        }
        if let previous, order.isOpen != previous.isOpen {
            state.closeRecipient(of: order.id, at: order.isOpen ? nil : state.header.logTime)
        }
        return .reservation(redacted)
    }
}

extension Reservation {
    var lineNames: [LineName] { lines.map { LineName(sku: $0.sku, location: $0.location) } }
}

extension Position {
    /// The number of positions that a restore skips, so every position of a restored ledger is at least this large.
    package static let restoreGap: UInt64 = 1 << 40
}
