import Ledger

/// What the connector stores of one order, which includes no personal data.
package struct OrderRecord: Equatable, Codable, Sendable {
    /// The last statement that the ledger accepted.
    struct Booking: Equatable, Codable, Sendable {
        var digest: UInt64
        var revision: UInt64
    }

    /// A line that was booked, by its `ShopOrder.Line.ids`.
    struct SoldLine: Equatable, Codable, Sendable {
        var ids: [Int]
        var sku: String?
    }

    package let number: String
    /// The id of the order in the ledger.
    package let reservation: String
    /// Whether the order is open, or has work left.
    ///
    /// Only these records are kept in memory.
    package var isActive = true
    /// The shop's revision and a digest of the order, as it was last read.
    var revision: UInt64 = 0
    var digest: UInt64 = 0
    var booking: Booking?
    /// The status with which the order was last finished.
    ///
    /// It keeps an order that the ledger has retired from returning.
    var lastEnd: ShopOrder.Status?
    /// Whether the order predated the first read when it was first seen, which later reads by number don't tell.
    var predatesFirstRead = false
    /// Whether an operator has given the order up.
    var isSkipped = false
    /// The units of each of the shop's SKUs that the ledger's number surely lacks because of this order.
    var booked: [String: ShopQuantity] = [:]
    /// The units that the shop's number lacks because of this order.
    var subtracted: [String: ShopQuantity] = [:]
    /// The ids of the payments and refunds that the shop has ever stated, which tell them from those of staff and tills.
    var paymentIDs: Set<String> = []
    var refundIDs: Set<String> = []
    /// The units that the ledger had handed over when it last had the order as fulfilled.
    ///
    /// Fewer mean a void.
    var handedOver: Int64 = 0
    var soldLines: [SoldLine] = []
    /// The order's total when it was first seen paid, if the shop doesn't store the amount that was paid.
    var totalAtPayment: Int64?

    init(number: String, in channel: Channel) {
        (self.number, reservation) = (number, channel.reservation(ofOrder: number).text)
    }

    /// Returns the order with the SKUs that it was sold under and the amount that was paid, which some shops forget.
    func restoring(_ order: ShopOrder) -> ShopOrder {
        var order = order
        let sold = Dictionary(grouping: soldLines, by: \.ids.first)
        for (index, line) in order.lines.enumerated() {
            guard let known = sold[line.ids.first]?.first, known.ids.starts(with: line.ids)
            else { continue }
            (order.lines[index].ids, order.lines[index].sku) = (known.ids, known.sku)
        }
        if let totalAtPayment {
            // Larger refunds show that the customer has also paid for what was added later.
            let refunded = order.refunds.reduce(0) { $0 + $1.amount }
            order.payment?.amount = max(totalAtPayment, refunded)
        }
        return order
    }
}

/// The stored state of a shop, apart from its orders.
package struct ShopProgress: Equatable, Codable, Sendable {
    /// The place up to which the orders have been read.
    var cursor: String?
    /// The cursor at the last comparison, from which the next one reads the orders again.
    var comparedCursor: String?
    /// Whether falls to zero wait for an operator.
    var isHolding = false

    package init() {}
}

extension ShopOrder {
    /// A digest of all that matters for booking the order.
    var contentDigest: UInt64 {
        var texts = [status.rawValue, currency, "\(shipping)", "\(discount)", defect ?? ""]
        for line in lines {
            texts += [line.sku.map { "=\($0)" } ?? "", line.quantity.text, "\(line.total)"]
        }
        for money in [payment] + refunds.map(Optional.some) {
            texts += [money?.id ?? "", "\(money?.amount ?? -1)"]
        }
        return digest(of: texts)
    }

    /// Returns the units of each SKU that the customer gets, or only those that the shop has subtracted.
    func units(onlySubtracted: Bool = false) -> [String: ShopQuantity] {
        guard status != .cancelled else { return [:] }
        return lines.reduce(into: [:]) { units, line in
            guard let sku = line.sku, line.quantity > .zero,
                !onlySubtracted || line.isSubtracted || status == .shipped
            else { return }
            units[sku, default: .zero] += line.quantity
        }
    }
}
