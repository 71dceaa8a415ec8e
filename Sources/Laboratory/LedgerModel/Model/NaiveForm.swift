import Ledger

/// The model's check of a request's form, which knows the mistakes that ``CommandGenerator`` makes.
enum NaiveForm {
    private static let quantities: ClosedRange<Quantity> = 1...1_000_000_000

    static func accepts(_ request: Request) -> Bool {
        guard case .batch(let batch) = request.command else { return accepts(request.command) }
        return (1...100).contains(batch.commands.count)
            && batch.commands.allSatisfy { !$0.kind.isSentAlone && accepts($0) }
    }

    private static func accepts(_ command: Command) -> Bool {
        switch command {
        case .upsertItem(let edit):
            (0...4).contains(edit.decimals) && (0...100).contains(edit.tolerance)
        case .upsertLocation(let edit): edit.quantityBound >= 0
        case .setOffer(let edit): accepts(edit.price)
        case .receive(let command):
            accepts(command.lines.map(\.quantity))
                && accepts(costs: command.costs.compactMap(\.self))
        case .adjust(let command): accepts(command.lines.map(\.quantity.size))
        case .markUnavailable(let command): accepts(command.lines.map(\.quantity.size))
        case .sell(let command): accepts(command.lines.map(\.quantity))
        case .writeOff(let command): accepts(command.lines.map(\.quantity))
        case .count(let command):
            areDistinct(command.lines.map { NaiveLedger.Pair($0.sku, $0.location) })
                && command.lines.allSatisfy { (0...1_000_000_000_000_000).contains($0.counted) }
        case .setStockPolicy(let command):
            (command.safetyStock ?? command.backorderLimit) != nil
                && [command.safetyStock, command.backorderLimit].allSatisfy(isCount)
        case .setOpeningCost(let command):
            areDistinct(command.lines.map { NaiveLedger.Pair($0.sku, $0.location) })
                && accepts(costs: command.lines.map(\.cost)) && accepts(command.lines.map(\.per))
        case .reserve(let command):
            accepts(command.lines.map(\.quantity) + command.unplaced.map(\.quantity))
                && accepts(command.ttl)
        case .extend(let command): accepts(command.ttl)
        case .fulfill(let command): command.lines.map(\.quantity).allSatisfy(quantities.contains)
        case .release(let command):
            command.lines.map(\.quantity).allSatisfy(quantities.contains)
                && !(command.force && command.waitsForStore)
        case .moveOrder(let command):
            command.lines.map(\.quantity).allSatisfy(quantities.contains)
                && !(command.byCustomer
                    && (command.force || command.bringsGoods || !command.lines.isEmpty))
        case .reportMissing(let command): accepts(command.lines.map(\.quantity))
        case .returnGoods(let command):
            accepts(command.lines.map(\.quantity)) && (!command.voids || isVoidable(command))
        case .bookPaidOrder(let command): accepts(command)
        case .eraseRecipients(let command): areDistinct(command.orders)
        case .createTransfer(let command):
            command.from != command.to && accepts(command.lines.map(\.quantity))
        case .shipTransfer(let command):
            command.lines.map(\.quantity).allSatisfy(quantities.contains)
        case .receiveTransfer(let command):
            command.lines.allSatisfy { accepts(parts: [$0.ok, $0.rejected, $0.lost]) }
        case .setSupplier(let command):
            command.leadDays ?? 0 <= 730 && command.tolerance ?? 0 <= 100
        case .createPurchaseOrder(let command): accepts(command.lines)
        case .updatePurchaseOrder(let command): command.lines.map(accepts) ?? true
        case .receivePurchase(let command): accepts(command.lines)
        case .bookInvoice(let command):
            accepts(command.lines.map(\.quantity))
                && (command.entries.isEmpty || command.order == nil && areDistinct(command.entries))
        case .reverseDelivery(let command):
            accepts(command.lines)
                && ((command.order == nil) == (command.entry > 0)
                    || command.order == nil && command.isReturn && !command.lines.isEmpty)
        case .correctCost(let command):
            (command.order == nil) == (command.entry > 0) && accepts(command.lines)
                && command.lines.allSatisfy { $0.cost != nil }
        case .changeUnit(let command):
            (0...(command.measure.unit.isEmpty ? 0 : 4)).contains(command.measure.decimals)
        case .setReorderPoints(let command):
            areDistinct(command.points.map { NaiveLedger.Pair($0.sku, $0.location) })
                && command.points.allSatisfy { isCount($0.minimum) && $0.minimum <= $0.maximum }
        case .registerStore(let command): command.settings?.onlineShare ?? 0 <= 100
        case .grantAllotment(let command):
            areDistinct(command.lines.map(\.sku)) && accepts(command.lines.map(\.quantity))
        case .recallAllotment(let command):
            areDistinct(command.lines.map(\.sku)) && accepts(command.lines.map(\.quantity))
        case .submitFacts(let command):
            command.firstSequence > 0 && command.sourceHealth?.silentTables.count ?? 0 <= 8
        case .setAccess(let command):
            (command.role == .store && !command.isManager || command.isCashier)
                != command.locations.isEmpty
        case .setRetention(let command): command.days == 0 || (8...36_500).contains(command.days)
        case .setOrderPolicy(let command): command.unpaidMinutes <= 365 * 24 * 60
        case .setSettings(let command):
            [0, 3].contains(command.currency?.count ?? 0)
                && (0...60 * 1_440).contains(command.requestMinutes ?? 0)
                && (0...60).contains(command.backingDays ?? 0)
                && (command.dailyCounts ?? 0 == 0 || (5...500).contains(command.dailyCounts ?? 0))
                && command.shopName?.contains("\n") != true
                && command.logo?.bytes.first != UInt8(ascii: "<")
                && command.imageHosts?.contains("*") != true
        case .confirm(let command): accepts(command.lineTotals, command.shipping, command.discount)
        case .markPaid(let command): accepts(command.amount) && command.amount?.amount != 0
        case .refundOrder(let command): accepts(command.amount) && command.amount?.amount != 0
        case .waiveBalance, .takeBackPayment, .takeBackInvoice, .renameItem, .cancelTransfer,
            .disconnectStore, .revokeAllotment, .replayFact, .resolveConflict, .decideOrder:
            true
        // The one belongs inside a fact, and the other is checked above.
        case .returnAllotment, .batch: false
        }
    }

    private static func accepts(_ order: BookPaidOrder) -> Bool {
        let isBare = order.lineTotals.isEmpty && order.shipping ?? order.discount == nil
        return (!order.lines.isEmpty || order.isCancelled && isBare)
            && accepts(order.lineTotals, order.shipping, order.discount, order.paid)
            && order.lines.allSatisfy {
                accepts([$0.quantity]) && accepts($0.price)
                    && $0.price == order.price(of: NaiveLedger.Pair($0.sku, $0.location))
            }
            && order.revision.map { $0 > 0 } ?? !order.isCancelled
            && (order.paid == nil || order.payment != nil)
            && (order.refunds.isEmpty || areDistinct(order.refunds.map(\.id)))
            && order.refunds.allSatisfy { accepts($0.amount) }
    }

    private static func isVoidable(_ goods: ReturnGoods) -> Bool {
        guard case .reservation = goods.origin else { return false }
        return goods.refund == nil && goods.disposition == .restock
            && goods.lines.allSatisfy { [nil, $0.soldAt].contains($0.location) }
    }

    private static func accepts(_ list: [Quantity]) -> Bool {
        (1...1_000).contains(list.count) && list.allSatisfy(quantities.contains)
    }

    private static func accepts(parts: [Quantity]) -> Bool {
        parts.allSatisfy(isCount) && parts.contains { $0 > 0 }
    }

    private static func accepts(_ lines: [PurchaseLine]) -> Bool {
        areDistinct(lines.map(\.sku)) && accepts(lines.map(\.quantity))
    }

    private static func accepts(_ lines: [DeliveryLine]) -> Bool {
        (lines.isEmpty || areDistinct(lines.map(\.sku)))
            && lines.allSatisfy { accepts(parts: [$0.ok, $0.rejected]) }
    }

    private static func accepts(_ totals: [LineTotal], _ amounts: Money?...) -> Bool {
        (totals.isEmpty || areDistinct(totals.map { NaiveLedger.Pair($0.sku, $0.location) }))
            && (amounts + totals.map(\.total)).allSatisfy { accepts($0) }
    }

    private static func accepts(_ money: Money?) -> Bool {
        (0...1_000_000_000_000).contains(money?.amount ?? 0)
    }

    private static func accepts(costs: [Money]) -> Bool {
        costs.allSatisfy { accepts($0) && $0.currency == costs[0].currency }
    }

    private static func accepts(_ ttl: Milliseconds) -> Bool {
        (1...86_400_000).contains(ttl.rawValue)
    }

    private static func isCount(_ units: Quantity?) -> Bool {
        units ?? 0 == 0 || quantities.contains(units ?? 0)
    }

    /// Whether a list has elements, and none of them twice.
    private static func areDistinct(_ names: [some Hashable]) -> Bool {
        !names.isEmpty && Set(names).count == names.count
    }
}

extension JournalRow.Kind {
    /// Whether a command of this kind may not be part of a batch.
    var isSentAlone: Bool {
        [
            .batch, .registerStore, .disconnectStore, .submitFacts, .replayFact, .grantAllotment,
            .recallAllotment, .revokeAllotment, .resolveConflict, .setAccess, .setRetention,
            .setSettings, .setOrderPolicy, .eraseRecipients, .bookPaidOrder, .decideOrder,
            .renameItem, .changeUnit,
        ].contains(self)
    }
}

extension Int64 {
    /// The absolute value, clamped so that `Int64.min` doesn't overflow.
    fileprivate var size: Int64 { self == .min ? .max : abs(self) }
}
