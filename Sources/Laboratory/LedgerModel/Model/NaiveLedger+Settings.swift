import Ledger

/// The model's rules for the chain's settings, access grants and retention.
extension NaiveLedger {
    private static let day: UInt64 = 86_400_000_000

    mutating func set(_ edit: SetSettings) throws(Refused) -> Outcome {
        if let fixed = valuation.currency, let new = edit.currency, !["", fixed].contains(new) {
            let hasCosts =
                valuation.differences != 0 || valuation.flows.values.contains { $0 != 0 }
                || valuation.levels.values.contains { $0.average.amount != 0 }
            try require(!hasCosts && !purchaseOrders.contains(where: \.isOpen), else: .anyMalformed)
            valuation.currency = new
        }
        settings.timeZone = edit.timeZone ?? settings.timeZone
        settings.currency = edit.currency ?? settings.currency
        settings.requestMinutes = edit.requestMinutes ?? settings.requestMinutes
        settings.dailyCounts = edit.dailyCounts ?? settings.dailyCounts
        settings.backingDays = edit.backingDays ?? settings.backingDays
        settings.shopName = edit.shopName ?? settings.shopName
        settings.logo = edit.logo ?? settings.logo
        settings.imageHosts = edit.imageHosts ?? settings.imageHosts
        return .done
    }

    mutating func set(_ edit: SetOrderPolicy) -> Outcome {
        orderPolicy.unpaidMinutes = edit.unpaidMinutes
        orderPolicy.recipientDays = edit.recipientDays
        return .done
    }

    mutating func set(_ edit: SetAccess) throws(Refused) -> Outcome {
        for id in edit.locations { try require(locations[id] != nil, else: .locationNotFound(id)) }
        var tokens = grants[edit.name]?.tokens ?? []
        if let token = edit.token, token != tokens.first {
            tokens = [token] + tokens.prefix(edit.rotates ? 1 : 0)
        }
        grants[edit.name] = edit.role.map {
            AccessGrant(name: edit.name, role: $0, locations: edit.locations, tokens: tokens)
        }
        grants[edit.name]?.isManager = edit.isManager
        grants[edit.name]?.isCashier = edit.isCashier
        return .done
    }

    mutating func set(_ edit: SetRetention) -> Outcome {
        retention.days = edit.days
        return .done
    }

    /// Moves the horizon with a day's first entry, and forgets the answers and the closed documents before it.
    mutating func moveHorizon(after previous: LogTime) {
        let (today, lastDay) = (time.microseconds / Self.day, previous.microseconds / Self.day)
        guard today > lastDay, retention.days > 0, today > retention.days else { return }
        let day = min(today - UInt64(retention.days), lastDay)
        let horizon = max(retention.horizon, LogTime(microseconds: day * Self.day))
        retention.horizon = horizon
        answers = answers.filter { $0.value.answer.logTime >= horizon }
        func isOld(_ name: Document.Name) -> Bool { lastChanges[name] ?? time < horizon }
        for reservation in reservations.values
        where !openReservations.contains(reservation.id) && (reservation.unsettled ?? []).isEmpty
            && isOld(.reservation(reservation.id))
        {
            retired[.reservation(reservation.id)] = .reservation(reservation)
            reservations[reservation.id] = nil
        }
        for sale in sales.values where isOld(.sale(sale.id)) {
            retired[.sale(sale.id)] = .sale(sale)
            sales[sale.id] = nil
        }
        for transfer in transfers.values where !transfer.isOpen && isOld(.transfer(transfer.id)) {
            transfers[transfer.id] = nil
        }
    }

    /// Brings back the retired documents that a node has attached to a return.
    mutating func reopen(_ copies: [DocumentSnapshot]) {
        for copy in copies where copy.asOf >= retention.horizon {
            switch retired[copy.document.name] {
            case .sale(let sale) where sales[sale.id] == nil: store(sale)
            case .reservation(let order) where reservations[order.id] == nil: store(order)
            default: break
            }
        }
    }
}
