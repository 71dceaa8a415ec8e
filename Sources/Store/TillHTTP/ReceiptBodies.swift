import AgentCore
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Writes receipts, baskets and orders as JSON.
extension ByteBuffer {
    mutating func writeTillReceipt(_ receipt: TillReceipt, _ measures: MeasureDirectory) {
        writeDecimal("{\"epoch\":", UInt64(receipt.epoch))
        writeDecimal(",\"sequence\":", receipt.sequence)
        writeText(",\"sale\":", receipt.sale?.text)
        writeText(",\"time\":", receipt.time.rfc3339)
        writeList(",\"lines\":", receipt.lines) { body, line in
            body.writeLineStart(line.sku, line.quantity, line.price, line.total, measures)
            body.writeStock(after: line)
            body.writeStaticString("}")
        }
        writePayment(ifAny: receipt.payment)
        switch receipt.detail {
        case nil: if receipt.sale != nil { writeText(",\"kind\":", "SALE") }
        case .handOver(let id, let number):
            writeText(",\"kind\":", "HAND_OVER")
            writeText(",\"reservation\":", id.text)
            writeText(",\"order\":", number?.text)
        case .returned(let check):
            writeText(",\"kind\":", "RETURN")
            writeFlag(",\"checked\":", check == .checked)
            if check != .checked {
                writeText(",\"unchecked\":", check == .offline ? "OFFLINE" : "NOT_FOUND")
            }
        case .exchange(for: let returned):
            writeText(",\"kind\":", "EXCHANGE")
            writeStaticString(",\"return\":")
            writeTillReceipt(returned, measures)
        }
        writeStaticString("}")
    }

    /// Writes a sale or an order with what can be returned; the store's own sale also has the members of its receipt.
    mutating func writeBasket(_ found: FoundBasket, _ measures: MeasureDirectory) {
        let isSale = if case .sale = found.origin { true } else { false }
        writeText("{\"sale\":", isSale ? found.id.text : nil)
        writeText(",\"reservation\":", isSale ? nil : found.id.text)
        writeText(",\"order\":", found.orderNumber?.text)
        let lines = found.basket.lines.filter { $0.units > 0 }
        let locations = Set(lines.map(\.location))
        writeText(",\"location\":", locations.count == 1 ? locations.first?.text : nil)
        writeText(",\"time\":", found.receipt?.time.rfc3339)
        if let receipt = found.receipt {
            writeNumber("epoch", Int64(receipt.epoch))
            writeNumber("sequence", Int64(clamping: receipt.sequence))
        }
        writeFlag(",\"checked\":", found.isChecked)
        writeList(",\"lines\":", lines) { body, line in
            body.writeLineStart(line.sku, line.units, line.price, line.total, measures)
            if let own = found.receipt?.lines.first(where: { $0.sku == line.sku }) {
                body.writeStock(after: own)
            }
            body.writeText(",\"soldAt\":", line.location.text)
            body.writeNumber("returned", line.returned)
            body.writeStaticString("}")
        }
        writePayment(ifAny: found.payment)
        let paid = found.basket.paid?.count == 1 ? found.basket.paid?.first : nil
        writeStaticString(",\"paid\":")
        writePrice(paid)
        writeStaticString(",\"refunded\":")
        writePrice(paid.map { found.basket.refunded(in: $0.currency) })
        writeStaticString("}")
    }

    /// Writes an order as a node does, with two more members: when it was made, and whether it is paid.
    mutating func writePickUp(_ order: Reservation, _ measures: MeasureDirectory) {
        writeReservation(order, namesRecipient: true, measures: measures)
        moveWriterIndex(to: writerIndex - 1)
        writeText(",\"created\":", order.takenAt.rfc3339)
        writeStaticString(order.payment == nil ? ",\"paid\":false}" : ",\"paid\":true}")
    }

    private mutating func writeLineStart(
        _ sku: SKU,
        _ quantity: Quantity,
        _ price: Money?,
        _ total: Int64?,
        _ measures: MeasureDirectory
    ) {
        writeSKU("{\"sku\":", sku, measures)
        writeNumber("quantity", quantity)
        writeStaticString(",\"price\":")
        writePrice(price)
        if let total { writeNumber("total", total) }
    }

    private mutating func writeStock(after line: TillReceipt.Line) {
        writeNumber("overdrawn", line.overdrawn)
        writeNumber("onHand", line.onHand)
    }
}

extension Basket {
    fileprivate func refunded(in currency: String) -> Money {
        let amounts = refunds.compactMap(\.amount).filter { $0.currency == currency }
        let sum = amounts.reduce(0) { $0 + Int128($1.amount) }
        return Money(amount: Int64(clamping: sum), currency: currency)
    }
}
