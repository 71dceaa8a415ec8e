/// Takes back a booked invoice with everything that it taught, so that its key can be booked again.
///
/// Goods that have arrived stay on hand, and get the cost that they would have without the invoice.
public struct TakeBackInvoice: Equatable, Sendable {
    public var key: InvoiceKey
    public init(key: InvoiceKey) { self.key = key }
}

extension TakeBackInvoice: LedgerCommand {
    static var journalKind: JournalRow.Kind { .takeBackInvoice }
    static var scope: CommandScope { .batchable }
    package var command: Command { .takeBackInvoice(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: Reference(to: key)) }

    static func allows(_ move: Movement) -> Bool { move.isOfIncoming }

    func validate(_ validation: inout Validation) {}

    func write(to bytes: inout [UInt8]) { bytes.append(identifier: key) }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(key: try cursor.identifier(bytes))
    }
}

extension LedgerRules {
    static func takeBackInvoice<State: LedgerRows>(
        _ command: TakeBackInvoice,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard var booked = try state.bookedInvoice(command.key),
            let before = try state.purchaseOrder(booked.invoice.order),
            let supplier = try state.supplier(.supplier(before.supplier))
        else { return .refused(.invoiceNotFound(command.key)) }
        var costs = try state.costs(of: before)
        let older = before.invoices.count - costs.invoices.count { $0.number > 0 }
        let number = costs.invoices.contains { $0.number == booked.number } ? booked.number : 0
        guard number > 0 || older == 1 else {
            return .refused(
                .malformed(
                    "key",
                    "is one of several invoices of \(before.id) whose lines release 0.3.0 didn't store"
                )
            )
        }
        let items = try state.items(of: before)
        let old = costs.ofLines(before, items)
        let effects = costs.invoices.filter { $0.number == number }
        costs.invoices.removeAll { $0.number == number }
        var order = before
        order.invoices.removeAll { $0 == command.key }
        order.takeBack(effects, items, &costs)
        // Goods that had no other cost keep that of the invoice, because they may have been sold at it.
        for (index, new) in costs.ofLines(order, items).enumerated()
        where new.units < old[index].units {
            costs.assume(old[index], for: items[index])
        }
        let outcome = try save(
            order,
            replacing: before,
            costs: costs,
            origin,
            &state,
            &pending,
            &changes
        )
        guard !outcome.isRefusal else { return outcome }
        booked.invoice.takenBack = state.header.logTime
        try state.setPurchasing(.invoice(booked.invoice), key: .invoice(booked.number))
        for effect in effects { try forget(effect.lessons, of: supplier, &state) }
        return outcome
    }
}

extension PurchaseOrder {
    /// Cancels the open units that no invoice announces, except those that an earlier version had open.
    mutating func cancelUnannounced(beyond earlier: PurchaseOrder?, _ costs: inout OrderCosts) {
        let hasArrivals = lines.contains { $0.arrived > 0 }
        for (index, line) in lines.enumerated() {
            let unwanted = line.open - max(line.announced, earlier?.line(at: index)?.open ?? 0)
            guard unwanted > 0 else { continue }
            lines[index].cancelled += unwanted
            if hasArrivals { costs.awaitsInvoice = true }
        }
    }

    /// Undoes what an invoice did to the order's quantities and state.
    fileprivate mutating func takeBack(
        _ effects: [InvoiceEffect],
        _ items: [ItemKey],
        _ costs: inout OrderCosts
    ) {
        let billed = Dictionary(grouping: effects.flatMap(\.lines), by: \.item)
        var wasEnded = false
        for (index, item) in items.enumerated() {
            let parts = billed[item] ?? []
            let cancelled = parts.reduce(0) { $0 + $1.cancelled }
            wasEnded = wasEnded || !isOpen && lines[index].cancelled > max(0, cancelled)
            for part in parts {
                lines[index].invoiced -= part.quantity
                lines[index].invoicedCost -= part.cost
                lines[index].surplus = max(0, lines[index].surplus - part.surplus)
            }
            lines[index].cancelled = max(0, lines[index].cancelled - cancelled)
            lines[index].expect(isOpen ? lines[index].announced : 0)
        }
        if wasEnded {
            end()
        } else if effects.contains(where: \.madeOrder) {
            // Nothing but the invoice has asked for these goods, until it is booked again.
            costs.isUnordered = true
            cancelUnannounced(beyond: nil, &costs)
            for index in lines.indices where billed[items[index]] != nil { lines[index].cost = nil }
        } else if effects.contains(where: \.placedDraft), invoices.isEmpty,
            lines.allSatisfy({ $0.arrived == 0 })
        {
            state = .draft
        }
    }
}
