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
    }

    package let invoice: NFe
    /// The order to which this invoice has been booked, if it has.
    package var bookedTo: PurchaseOrderID?
    /// The supplier, whose id is its tax id if it is new.
    package private(set) var supplier: SupplierID
    package private(set) var isNewSupplier = false
    /// The location that receives the goods, or nil if the user must choose it.
    package private(set) var location: LocationID?
    /// The invoice's order, or nil if the user must choose between ``openOrders`` and a new one.
    package private(set) var order: InvoiceChoices.Order?
    /// The supplier's open orders for the location.
    package private(set) var openOrders: [PurchaseOrderID] = []
    package private(set) var lines: [LineMatch] = []
    package private(set) var warnings: [Warning] = []
    private var supplierChange: SetSupplier?
    private let isFinal: Bool

    /// Matches an invoice; throws an `InvoiceError`, or the error of a read.
    package static func of(
        _ invoice: NFe,
        _ choices: InvoiceChoices,
        in source: any InvoiceSource
    ) async throws -> InvoiceReview {
        var review = InvoiceReview(invoice, choices)
        if let booked = try await source.invoice(review.key) {
            (review.supplier, review.location) = (booked.supplier, booked.location)
            (review.order, review.bookedTo) = (.existing(booked.order), booked.order)
        } else {
            try await review.match(choices, in: source)
        }
        return review
    }

    private init(_ invoice: NFe, _ choices: InvoiceChoices) {
        self.invoice = invoice
        supplier = SupplierID(unchecked: invoice.supplierTaxID)
        isFinal = choices.isFinal
    }

    private var key: InvoiceKey { InvoiceKey(unchecked: invoice.key) }

    /// The command that books the invoice, or nil if it is booked, an answer is missing or all lines are left out.
    package var command: Command? {
        guard bookedTo == nil, let location, let order, !lines.contains(where: \.isOpen) else {
            return nil
        }
        let matched = lines.compactMap { match -> InvoiceLine? in
            guard let item = match.item, let quantity = match.quantity, let pack = match.pack
            else { return nil }
            let (cost, code) = (match.line.cost, match.line.code)
            return InvoiceLine(
                sku: item.sku,
                quantity: quantity,
                cost: cost,
                code: code,
                packSize: pack.size,
                packUnit: pack.unit
            )
        }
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
            isFinal: isFinal
        )
        if case .existing(let id) = order { booking.order = id }
        guard let supplierChange else { return .bookInvoice(booking) }
        return .batch(Batch(commands: [.setSupplier(supplierChange), .bookInvoice(booking)]))
    }

    private mutating func match(
        _ choices: InvoiceChoices,
        in source: any InvoiceSource
    ) async throws {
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
            attached = try await source.order(id)
            guard attached != nil else { throw refused("there is no purchase order \(id)") }
        case .new?: break
        case nil: attached = try await namedOrder(choices, suppliers, in: source)
        }
        try findSupplier(among: suppliers, choices.supplier ?? attached?.supplier)
        try findLocation(among: locations, choices.location ?? attached?.location)
        if !isNewSupplier {
            openOrders = try await source.openOrders(of: supplier).filter {
                $0.location == location
            }.map(\.id)
        }
        if let attached {
            try attach(attached)
        } else if choices.order == .new || openOrders.isEmpty {
            // Beside an open order, a new one could count the same goods as incoming twice, so the user decides.
            order = .new
        }
        let listed = isNewSupplier ? [] : try await source.items(of: supplier)
        lines = try await LineMatcher(source: source, listed: listed, answers: choices.answers)
            .match(invoice.lines)
        if invoice.lines.reduce(0, { $0 + $1.cost }) != invoice.total {
            warnings.append(.totalDiffers)
        }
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
        _ choices: InvoiceChoices,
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
