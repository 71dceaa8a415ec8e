package import Ledger
import LedgerAPI
package import NFe

/// An invoice matched against the ledger: what booking it would do, and what the user must answer first.
///
/// A review only advises. The rules check the command again, so two users can't book one invoice twice.
package struct InvoiceReview: Sendable {
    /// Something that the user should know, and that doesn't prevent booking.
    package enum Warning: String, CaseIterable, Sendable {
        case totalDiffers = "TOTAL_DIFFERS"
        case otherRecipient = "OTHER_RECIPIENT"
        case orderClosed = "ORDER_CLOSED"
        case newTaxesLeftOut = "NEW_TAXES_LEFT_OUT"
        /// The invoice was booked before, and was taken back or its order was cancelled.
        case bookedAgain = "BOOKED_AGAIN"
    }

    /// The number of closed orders that are offered; the user can name any other.
    private static let arrivedOrdersMax = 10

    package let invoice: NFe
    /// The order to which this invoice has been booked, if it has.
    package var bookedTo: PurchaseOrderID?
    /// Whether that order was cancelled, so that the user may book the invoice again.
    package private(set) var canBookAgain = false
    /// The supplier, whose id is its tax id if it is new.
    package private(set) var supplier: SupplierID
    package private(set) var isNewSupplier = false
    /// The location that receives the goods, or nil if the user must choose it.
    package private(set) var location: LocationID?
    /// The invoice's order, or nil if the user must choose, because its goods may be expected or have arrived.
    package private(set) var order: InvoiceChoices.Order?
    /// The supplier's open orders for the location.
    package private(set) var openOrders: [PurchaseOrderID] = []
    /// The supplier's closed orders for the location with goods that no invoice covers, newest first.
    package private(set) var arrivedOrders: [PurchaseOrderID] = []
    /// The deliveries without an order that may have brought the invoice's goods, and that no invoice covers.
    package private(set) var deliveries: [Delivery] = []
    package private(set) var lines: [LineMatch] = []
    package private(set) var warnings: [Warning] = []
    private var supplierChange: SetSupplier?
    /// Whether an earlier booking must be taken back first.
    private var takesBack = false
    private let choices: InvoiceChoices

    /// Reads and matches an invoice's file; throws an `InvoiceError`, or the error of a read.
    ///
    /// The source is made only if it is needed, so most files that can't be booked are refused without a cluster.
    package static func of(
        file xml: [UInt8],
        _ choices: InvoiceChoices,
        in source: () async throws -> any InvoiceSource
    ) async throws -> InvoiceReview {
        switch Result(catching: { () throws(InvoiceError) in try NFe(xml: xml) }) {
        case .success(let invoice): return try await of(invoice, choices, in: try await source())
        case .failure(let error):
            guard let key = error.cancelledKey else { throw error }
            let booked = try await source().invoices(key: InvoiceKey(unchecked: key)).first
            guard let booked, booked.takenBack == nil else {
                throw InvoiceError(.cancelled, "\(error), so it can't be booked", cancelledKey: key)
            }
            throw InvoiceError(
                .cancelledAfterBooking,
                "\(error), but it is booked to order \(booked.order); take it back in the back office's list of invoices, or run: estoque purchase take-back \(key)",
                cancelledKey: key
            )
        }
    }

    static func of(
        _ invoice: NFe,
        _ choices: InvoiceChoices,
        in source: any InvoiceSource
    ) async throws -> InvoiceReview {
        var review = InvoiceReview(invoice, choices)
        if let booked = try await source.invoices(key: review.key).first {
            if booked.takenBack == nil {
                let isCancelled = try await source.order(booked.order)?.state == .cancelled
                // A file that is only dropped again must not undo the cancellation.
                guard isCancelled, choices.booksAgain || !choices.answers.isEmpty else {
                    (review.supplier, review.location) = (booked.supplier, booked.location)
                    (review.order, review.bookedTo) = (.existing(booked.order), booked.order)
                    review.canBookAgain = isCancelled
                    return review
                }
                review.takesBack = true
            }
            review.warnings.append(.bookedAgain)
        }
        try await review.match(in: source)
        return review
    }

    private init(_ invoice: NFe, _ choices: InvoiceChoices) {
        self.invoice = invoice
        self.choices = choices
        supplier = SupplierID(unchecked: invoice.supplierTaxID)
    }

    /// Whether the invoice's goods have yet to arrive.
    package var expectsGoods: Bool {
        choices.deliveries.isEmpty && !warnings.contains(.orderClosed)
    }

    private var key: InvoiceKey { InvoiceKey(unchecked: invoice.key) }

    /// The command that books the invoice, or nil if it is booked, an answer is missing or all lines are left out.
    package var command: Command? {
        guard bookedTo == nil, let location, let order, !lines.contains(where: \.isOpen) else {
            return nil
        }
        let matched = lines.invoiceLines
        guard !matched.isEmpty else { return nil }
        var booking = BookInvoice(
            key: key,
            supplier: supplier,
            location: location,
            number: invoice.number,
            issued: CalendarDate(invoice.issuedOn),
            expected: invoice.deliveryOn.flatMap { CalendarDate($0) },
            currency: NFe.currency,
            lines: matched,
            isFinal: choices.isFinal
        )
        if case .existing(let id) = order { booking.order = id }
        booking.entries = Set(choices.deliveries).sorted()
        var commands: [Command] = takesBack ? [.takeBackInvoice(TakeBackInvoice(key: key))] : []
        if let supplierChange { commands.append(.setSupplier(supplierChange)) }
        guard !commands.isEmpty else { return .bookInvoice(booking) }
        return .batch(Batch(commands: commands + [.bookInvoice(booking)]))
    }

    private mutating func match(in source: any InvoiceSource) async throws {
        let locations = try await source.locations()
        if let own = locations.first(where: { $0.taxId == invoice.supplierTaxID }) {
            throw InvoiceError(
                .ownInvoice,
                "\(invoice.name) was issued by your own location \(own.id); book it as a transfer"
            )
        }
        let suppliers = try await source.suppliers()
        var attached: PurchaseOrder?
        switch choices.order {
        case .existing(let id)?:
            guard choices.deliveries.isEmpty else {
                throw refused("name either order \(id) or deliveries without an order")
            }
            attached = try await source.order(id)
            guard attached != nil else { throw refused("there is no purchase order \(id)") }
        case nil where choices.deliveries.isEmpty:
            attached = try await namedOrder(suppliers, in: source)
        default: break
        }
        try findSupplier(among: suppliers, choices.supplier ?? attached?.supplier)
        try findLocation(among: locations, choices.location ?? attached?.location)
        let listed = isNewSupplier ? [] : try await source.items(of: supplier)
        lines = try await LineMatcher(source: source, listed: listed, answers: choices.answers)
            .match(invoice.lines)
        try await findOrder(attached, in: source)
        if invoice.lines.reduce(0, { $0 + $1.cost }) != invoice.total {
            warnings.append(.totalDiffers)
        }
        if invoice.leavesOutNewTaxes { warnings.append(.newTaxesLeftOut) }
    }

    /// Chooses the order, unless a new one could count goods a second time that are expected or have arrived.
    private mutating func findOrder(
        _ attached: PurchaseOrder?,
        in source: any InvoiceSource
    ) async throws {
        let all = isNewSupplier ? [] : try await source.orders(of: supplier)
        let orders = all.filter { $0.location == location }
        let skus = Set(lines.compactMap { $0.item?.sku })
        let hasUnknownItem = lines.contains { $0.isOpen && $0.item == nil }
        func awaitsInvoice(_ order: PurchaseOrder) -> Bool {
            order.state == .closed
                && order.lines.contains {
                    $0.kept > $0.invoiced
                        && (hasUnknownItem || skus.contains($0.sku))
                }
        }
        openOrders = orders.filter(\.isOpen).map(\.id)
        arrivedOrders = orders.filter(awaitsInvoice).prefix(Self.arrivedOrdersMax).map(\.id)
        if let attached {
            if choices.order != nil || attached.isOpen || awaitsInvoice(attached) {
                return try attach(attached)
            }
            // The invoice names an order whose goods are all invoiced, so it may be a second bill or a late shipment.
            arrivedOrders.insert(attached.id, at: 0)
        }
        try await findDeliveries(in: source)
        let isChosen = choices.order == .new || !choices.deliveries.isEmpty
        if isChosen || openOrders.isEmpty && arrivedOrders.isEmpty && deliveries.isEmpty {
            order = .new
        }
    }

    private mutating func findDeliveries(in source: any InvoiceSource) async throws {
        let booked = lines.invoiceLines
        guard let location, let issued = CalendarDate(invoice.issuedOn), !booked.isEmpty else {
            return
        }
        let received = try await source.deliveries(
            at: location,
            in: Delivery.period(around: issued)
        )
        guard !received.resembling(booked).isEmpty else { return }
        // A delivery stays on the order that an invoice gave it, even if that invoice was taken back.
        let covered = Set(try await source.invoices(key: nil).flatMap(\.entries))
        deliveries = received.filter { !covered.contains($0.entry) }.resembling(booked)
    }

    private func refused(_ reason: String) -> InvoiceError { InvoiceError(.choiceRefused, reason) }

    private mutating func findSupplier(among suppliers: [Supplier], _ chosen: SupplierID?) throws {
        let taxID = invoice.supplierTaxID
        let id = chosen ?? supplier
        guard
            let known = suppliers.first(where: { $0.taxID == taxID })
                ?? suppliers.first(where: { $0.id == id })
        else {
            guard id == supplier else { throw refused("there is no supplier \(id)") }
            isNewSupplier = true
            supplierChange = SetSupplier(
                supplier: id,
                name: invoice.supplierName,
                taxID: taxID,
                currency: NFe.currency,
                leadDays: Supplier.leadDaysIfUnknown
            )
            return
        }
        guard chosen ?? known.id == known.id else {
            throw refused("\(invoice.name) is from supplier \(known.id), not from \(id)")
        }
        guard known.currency == NFe.currency else {
            throw refused(
                "supplier \(known.id) sells in \(known.currency), and an NF-e is in \(NFe.currency)"
            )
        }
        supplier = known.id
        // An existing tax id stays, because the invoice may come from another branch of the supplier.
        if known.taxID.isEmpty { supplierChange = SetSupplier(supplier: known.id, taxID: taxID) }
    }

    /// Returns the order that the invoice names, if it names exactly one, and that one can take it.
    private func namedOrder(
        _ suppliers: [Supplier],
        in source: any InvoiceSource
    ) async throws -> PurchaseOrder? {
        let named = Set(invoice.orders.compactMap { PurchaseOrderID($0.uppercased()) })
        guard named.count == 1, let id = named.first, let order = try await source.order(id),
            order.state != .cancelled, choices.location ?? order.location == order.location
        else { return nil }
        // If no supplier has the issuer's tax id, the order's supplier is the issuer unless it has another one.
        let issuer =
            suppliers.first { $0.taxID == invoice.supplierTaxID }?.id ?? choices.supplier
            ?? suppliers.first { $0.id == order.supplier && $0.taxID.isEmpty }?.id
        return order.supplier == issuer ? order : nil
    }

    private mutating func findLocation(among locations: [Location], _ chosen: LocationID?) throws {
        let addressed = locations.filter {
            $0.taxId == invoice.recipientTaxID && $0.state != .closed
        }
        guard let chosen else {
            if addressed.count == 1 { location = addressed[0].id }
            return
        }
        guard let place = locations.first(where: { $0.id == chosen }) else {
            throw refused("there is no location \(chosen)")
        }
        location = chosen
        if place.taxId != invoice.recipientTaxID, !(place.taxId.isEmpty && addressed.isEmpty) {
            warnings.append(.otherRecipient)
        }
    }

    private mutating func attach(_ attached: PurchaseOrder) throws {
        guard attached.state != .cancelled else {
            throw refused("order \(attached.id) is cancelled")
        }
        guard attached.supplier == supplier, attached.location == location else {
            throw refused(
                "order \(attached.id) is with supplier \(attached.supplier), for \(attached.location)"
            )
        }
        order = .existing(attached.id)
        if attached.state == .closed { warnings.append(.orderClosed) }
    }
}

extension Outcome {
    /// The order in the outcome of an ``InvoiceReview/command``.
    package var invoicedOrder: PurchaseOrder? {
        switch self {
        case .purchaseOrder(let order): order
        case .batch(let outcomes): outcomes.last?.invoicedOrder
        default: nil
        }
    }
}
