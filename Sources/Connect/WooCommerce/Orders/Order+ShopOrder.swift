import Foundation
import ProcessSupport
import ShopCore

extension Order {
    /// Returns the order's state, or nil if a plugin has added its status and the settings don't name it.
    func state(with statuses: [String: ShopOrder.Status]) -> ShopOrder.Status? {
        switch builtInStatus {
        case .pending, .onHold, .processing: .open
        case .completed: .shipped
        // Neither a refund nor tidying up brings back goods that have left.
        case .refunded, .trash: completed == nil ? .cancelled : .shipped
        case .cancelled, .failed, .draft, .checkoutDraft, .autoDraft: .cancelled
        case nil: statuses[status]
        }
    }

    /// Translates the order, so that its lines, shipping and discount add up to the shop's total.
    ///
    /// `details` has the order's refunds with their lines, and `services` the ids of the products that are not goods.
    func shopOrder(
        statuses: [String: ShopOrder.Status],
        details: [Refund],
        services: Set<Int>
    ) -> ShopOrder {
        guard let state = state(with: statuses) else {
            return ShopOrder(
                number: "\(id)",
                defect: "its status \(Printable.shortened(status)) comes from a plugin: "
                    + "say in [shop.statuses] whether that is open, shipped or cancelled"
            )
        }
        guard lines.allSatisfy({ $0.quantity.value >= 0 }) else {
            return ShopOrder(number: "\(id)", defect: "a quantity is negative: fix it in the shop")
        }
        var order = ShopOrder(
            number: "\(id)",
            revision: UInt64(clamping: modified.seconds),
            status: state,
            currency: currency,
            lines: []
        )
        order.shipping = max(0, (shippingTotal.value + shippingTax.value).minorUnits(of: currency))
        // The rest of the total is fees, gift cards and rounding, whichever plugin has added them.
        var rest = total.value.minorUnits(of: currency) - order.shipping
        let removals = removals(by: details, state: state)
        for line in lines {
            let removed = removals[line.id] ?? []
            let units = removed.reduce(line.quantity.value) { $0 - abs($1.quantity.value) }
            let refunded = removed.reduce(0) { $0 + abs(amount(of: $1)) }
            let worth = units > 0 ? max(0, amount(of: line) - refunded) : 0
            rest -= worth + refunded
            guard units > 0 else { continue }
            var sold = ShopOrder.Line(
                sku: services.contains(line.soldID) ? nil : line.sku ?? "",
                quantity: units.quantity,
                total: worth,
                isSubtracted: line.hasReducedStock
                    || (state != .cancelled && builtInStatus != .pending)
            )
            sold.ids = [line.id, line.productID, line.variationID].prefix { $0 != 0 }
            order.lines.append(sold)
        }
        if rest > 0 {
            let one = ShopQuantity(whole: 1)
            order.lines.append(.init(sku: nil, quantity: one, total: rest, isSubtracted: true))
        } else {
            order.discount = min(-rest, order.lines.reduce(0) { $0 + $1.total })
            order.shipping = max(0, order.shipping + rest + order.discount)
        }
        // WooCommerce also "refunds" an order that nobody has paid, to take a line off it.
        if paid != nil {
            order.payment = .init(id: "paid", amount: max(0, total.value.minorUnits(of: currency)))
            order.refunds = refunds.sorted { $0.id < $1.id }
                .map { .init(id: "\($0.id)", amount: abs($0.total.value.minorUnits(of: currency))) }
                .filter { $0.amount > 0 }
        }
        (order.customer, order.wasShipped) = (customer, completed != nil)
        order.assumesPaidAmount = true
        // The refunds go into the trash with their order, where the API doesn't show them.
        order.isArchived = builtInStatus == .trash
        return order
    }

    private func amount(of line: LineItem) -> Int64 {
        (line.total.value + line.tax.value).minorUnits(of: currency)
    }

    /// Returns the refunds' lines that took units off the order before it was shipped, by the id of the order's line.
    private func removals(by details: [Refund], state: ShopOrder.Status) -> [Int: [LineItem]] {
        // A refund in the second of the shipment counts as earlier, because the ledger never removes units that have left.
        let shipped = state == .shipped ? completed?.seconds : nil
        let removed = details.filter { $0.created.seconds <= shipped ?? .max }.flatMap(\.lines)
        return Dictionary(grouping: removed.filter { $0.quantity.value != 0 }) {
            $0.note("_refunded_item_id").flatMap { Int($0.value.description) } ?? 0
        }
    }

    private var customer: ShopOrder.Customer? {
        func joined(_ parts: [String?], by separator: String) -> String {
            parts.compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: separator)
        }
        let place = shipping?.street?.isEmpty == false ? shipping : billing
        let names = [place, billing].map { joined([$0?.firstName, $0?.lastName], by: " ") }
        guard let name = (names + [place?.company ?? ""]).first(where: { !$0.isEmpty }) else {
            return nil
        }
        let isPickUp = shippingLines.contains {
            ["local_pickup", "legacy_local_pickup", "pickup_location"].contains($0.method)
        }
        let town = joined([place?.postcode, place?.city], by: " ")
        let address = [
            place?.company, place?.street, place?.extra, town, place?.state, place?.country,
        ]
        return ShopOrder.Customer(
            name: name,
            contact: joined([billing?.email, billing?.phone], by: ", "),
            address: isPickUp ? "" : joined(address, by: ", ")
        )
    }
}
