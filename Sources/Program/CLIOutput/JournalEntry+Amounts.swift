package import Ledger
import LedgerAPI
package import LedgerClient

/// The receipts, order numbers and amounts of journal entries, for `history` and the journal's export.
extension JournalEntry {
    /// One line of an entry's output: a stock movement, an amount of money, or both.
    package struct Line: Equatable {
        package var movement: Movement?
        /// The unit price of the movement's item.
        package var price: Money?
        /// The money that changed hands in the whole entry, negative for a refund.
        ///
        /// Each amount appears on only one line of its entry, so that a column of them can be added up.
        package var paid: Money?
    }

    /// The payment or refund that has a receipt.
    package var payment: Payment? { fact?.payment ?? refund }

    /// The order that the entry concerns, in its state afterwards.
    package var order: Reservation? {
        if case .done(.reservation(let order)) = result { order } else { nil }
    }

    /// The id of the sale that the entry created or took goods back from.
    package var saleID: SaleID? {
        if case .done(.sale(let changed)) = result { changed.id } else { sale }
    }

    /// One line for each movement, and at least one.
    package var lines: [Line] {
        let prices = movementPrices
        var lines = zip(movements, prices).map { Line(movement: $0, price: $1) }
        for amount in amountsPaid {
            let index = lines.firstIndex {
                $0.paid == nil && ($0.price ?? amount).currency == amount.currency
            }
            if let index { lines[index].paid = amount } else { lines.append(Line(paid: amount)) }
        }
        return lines.isEmpty ? [Line()] : lines
    }

    private var amountsPaid: [Money] {
        if let payment {
            // A return that matches no sale is booked as an adjustment, so its kind doesn't give the direction.
            let isRefund = movements.contains { $0.change.onHand > 0 }
            let amount = payment.amount
            return [
                Money(amount: isRefund ? -amount.amount : amount.amount, currency: amount.currency)
            ]
        }
        let (received, paidBack) = (
            orderPayment + takenBack(.refund), orderRefund + takenBack(.payment)
        )
        return received + paidBack.map { Money(amount: -$0.amount, currency: $0.currency) }
    }

    /// Returns the amounts of a payment or of a refund that the entry took back.
    private func takenBack(_ wanted: TakenBackEntry.Kind) -> [Money] {
        guard kind == JournalRow.Kind.takeBackPayment.word, let last = order?.takenBack.last,
            last.kind == wanted
        else { return [] }
        return last.amounts
    }

    /// The amounts that the entry recorded as paid for its order, one for each currency.
    package var orderPayment: [Money] {
        guard var order else { return [] }
        if kind == JournalRow.Kind.fulfill.word { return fact?.payment.map { [$0.amount] } ?? [] }
        if kind == JournalRow.Kind.reviseOrder.word {
            return order.payments.filter { $0.time == logTime }.compactMap(\.amount)
        }
        let payingKinds = [JournalRow.Kind.markPaid.word, JournalRow.Kind.bookPaidOrder.word]
        guard payingKinds.contains(kind), let last = order.payments.last else { return [] }
        guard last.amount == nil else {
            return order.payments.filter { $0.reference == last.reference }.compactMap(\.amount)
        }
        // A payment without an amount was for all that was due.
        order.payment = nil
        return order.amountDue
    }

    /// The amounts that the entry recorded as refunded for its order, with or without goods.
    package var orderRefund: [Money] {
        let refunding: [JournalRow.Kind] = [
            .returnGoods, .refundOrder, .bookPaidOrder, .reviseOrder,
        ]
        guard let order, refunding.contains(where: { $0.word == kind }) else { return [] }
        return order.refunds.filter { $0.version == order.version }.compactMap(\.amount)
    }

    /// The unit price for each movement.
    private var movementPrices: [Money?] {
        if let prices = fact?.prices, prices.count == movements.count { return prices }
        let sold: [(sku: SKU, location: LocationID, price: Money?)]
        switch result {
        case .done(.reservation(let order)):
            sold = order.lines.enumerated().map { ($1.sku, $1.location, order.price(at: $0)) }
        case .done(.sale(let sale)):
            sold = sale.lines.enumerated().map { ($1.sku, $1.location, sale.price(at: $0)) }
        default: sold = []
        }
        let bySKU = Dictionary(grouping: sold, by: \.sku)
        return movements.map { movement in
            // Goods may come back to another location than the one that sold them.
            let lines = bySKU[movement.sku] ?? []
            return (lines.first { $0.location == movement.location } ?? lines.first)?.price
        }
    }
}
