import HTTPSupport
import JSON
package import Ledger
import LedgerAPI
import NIOCore
package import NodeInterface
import Shapes

/// Writes reservations and sales, with their prices, payments and refunds, as JSON objects without a final newline.
extension ByteBuffer {
    /// Writes a reservation; set `namesRecipient` only for a caller who may see personal data.
    package mutating func writeReservation(
        _ reservation: Reservation,
        namesRecipient: Bool = false,
        measures: MeasureDirectory
    ) {
        writeText("{\"reservation\":", reservation.id.text)
        writeText(",\"owner\":{\"kind\":", reservation.owner.kind.word)
        writeText(",\"reference\":", reservation.owner.reference.text)
        writeText("},\"state\":", reservation.state.word)
        let prices = reservation.terms?.prices ?? []
        writeList(",\"lines\":", Array(reservation.lines.indices)) { body, index in
            let line = reservation.lines[index]
            body.writeSKU("{\"sku\":", line.sku, measures)
            body.writeText(",\"location\":", line.location.text)
            body.writeNumber("requested", line.requested)
            body.writeNumber("fulfilled", line.fulfilled)
            body.writeNumber("released", line.released)
            body.writeNumber("returned", line.returned)
            if line.waiting != 0 { body.writeNumber("waiting", line.waiting) }
            if index < prices.count { body.writeLinePrice(prices[index]) }
            body.writeLineTotal(reservation.lineTotal(index))
            body.writeLiteral("}")
        }
        writeText(",\"expireTime\":", reservation.expireTime.rfc3339)
        writeText(",\"maxExpireTime\":", reservation.maxExpireTime.rfc3339)
        writeText(",\"order\":", reservation.orderReference?.text)
        if let recipient = reservation.recipient {
            writeText(",\"handover\":", recipient.isDelivery ? "DELIVERY" : "PICKUP")
            if namesRecipient, !recipient.isRedacted {
                writeText(",\"recipient\":{\"name\":", recipient.name)
                writeText(",\"contact\":", recipient.contact)
                writeText(",\"address\":", recipient.address)
                writeLiteral("}")
            }
        }
        writeTerms(of: reservation)
        writePayments(of: reservation)
        writeMoney(of: reservation)
        writeRefunds(reservation.refunds)
        if let booking = reservation.booking { write(",\"booking\":", booking, .http(measures)) }
        if reservation.isAtRisk { writeLiteral(",\"atRisk\":true") }
        if let routing = reservation.routing { write(",\"routing\":", routing, .http(measures)) }
        writeVersion(reservation.version)
    }

    package mutating func writeSale(_ sale: Sale, measures: MeasureDirectory) {
        writeText("{\"sale\":", sale.id.text)
        let prices = sale.receipt?.prices ?? []
        writeList(",\"lines\":", Array(sale.lines.indices)) { body, index in
            let line = sale.lines[index]
            body.writeSKU("{\"sku\":", line.sku, measures)
            body.writeText(",\"location\":", line.location.text)
            body.writeNumber("sold", line.sold)
            body.writeNumber("returned", line.returned)
            if index < prices.count { body.writeLinePrice(prices[index]) }
            if measures[line.sku].isMeasured {
                body.writeLineTotal(sale.receipt?.total(ofLine: index, quantity: line.sold))
            }
            body.writeLiteral("}")
        }
        writePayment(ifAny: sale.receipt?.payment)
        writeRefunds(sale.refunds)
        writeVersion(sale.version)
    }

    package mutating func writeRefund(_ refund: Refund) {
        writeText("{\"id\":", refund.id?.text)
        writeText(",\"receipt\":", refund.receipt?.text)
        writeLiteral(",\"amount\":")
        writePrice(refund.amount)
        writeLiteral("}")
    }

    private mutating func writeLinePrice(_ price: Money?) {
        writeLiteral(",\"price\":")
        writePrice(price)
    }

    /// Writes what a line comes to, which an agreed total or a scale's label may have set apart from price and quantity.
    private mutating func writeLineTotal(_ total: Money?) {
        guard let total else { return }
        writeLiteral(",\"total\":")
        writePrice(total)
    }

    private mutating func writeTerms(of order: Reservation) {
        guard let terms = order.terms else { return }
        writeList(",\"agreedTotal\":", order.agreedTotal) { $0.writePrice($1) }
        writeList(",\"currentTotal\":", order.currentTotal) { $0.writePrice($1) }
        writeList(",\"amountDue\":", order.amountDue) { $0.writePrice($1) }
        if let payBy = terms.payBy { writeText(",\"payBy\":", payBy.rfc3339) }
        if terms.isExpired { writeLiteral(",\"expired\":true") }
    }

    private mutating func writePayments(of order: Reservation) {
        if let payment = order.payment {
            writeText(",\"payment\":{\"reference\":", payment.reference.text)
            writeText(",\"time\":", payment.time.rfc3339)
            writeLiteral("}")
        }
        guard !order.tillPayments.isEmpty else { return }
        writeList(",\"tillPayments\":", order.tillPayments) { body, payment in
            body.writeText("{\"receipt\":", payment.receipt.text)
            body.writeLiteral(",\"amount\":")
            body.writePrice(payment.amount)
            body.writeLiteral("}")
        }
    }

    private mutating func writeMoney(of order: Reservation) {
        // Holds are the hot path, and have no money.
        guard order.terms != nil || !order.payments.isEmpty || !order.takenBack.isEmpty else {
            return
        }
        for member in Reservation.moneyShape.json(order, .http).members {
            writeText(",", member.name)
            writeLiteral(":")
            writeJSON(member.value)
        }
    }

    private mutating func writeRefunds(_ refunds: [Refund]) {
        guard !refunds.isEmpty else { return }
        writeList(",\"refunds\":", refunds) { $0.writeRefund($1) }
    }
}
