import HTTPSupport
import JSON
package import Ledger
import LedgerAPI
package import LedgerQueries
import NIOCore

/// Writes documents as JSON objects, without a final newline because history entries embed them.
extension ByteBuffer {
    /// Writes a reservation; only tills set `namesRecipient`, because a node's HTTP port may be public.
    package mutating func writeReservation(_ reservation: Reservation, namesRecipient: Bool = false)
    {
        writeText("{\"reservation\":", reservation.id.text)
        writeText(",\"owner\":{\"kind\":", reservation.owner.kind.word)
        writeText(",\"reference\":", reservation.owner.reference.text)
        writeText("},\"state\":", reservation.state.word)
        writeList(",\"lines\":", reservation.lines) { body, line in
            body.writeText("{\"sku\":", line.sku.text)
            body.writeText(",\"location\":", line.location.text)
            body.writeNumber("requested", line.requested)
            body.writeNumber("fulfilled", line.fulfilled)
            body.writeNumber("released", line.released)
            body.writeNumber("returned", line.returned)
            body.writeStaticString("}")
        }
        writeText(",\"expireTime\":", reservation.expireTime.rfc3339)
        writeText(",\"maxExpireTime\":", reservation.maxExpireTime.rfc3339)
        writeText(",\"order\":", reservation.orderReference?.text)
        if let recipient = reservation.recipient {
            writeText(",\"handover\":", recipient.address.isEmpty ? "PICKUP" : "DELIVERY")
            if namesRecipient {
                writeText(",\"recipient\":{\"name\":", recipient.name)
                writeText(",\"contact\":", recipient.contact)
                writeText(",\"address\":", recipient.address)
                writeStaticString("}")
            }
        }
        if let payment = reservation.payment {
            writeText(",\"payment\":{\"reference\":", payment.reference.text)
            writeText(",\"time\":", payment.time.rfc3339)
            writeStaticString("}")
        }
        writeVersion(reservation.version)
    }

    package mutating func writeTransfer(_ transfer: Transfer) {
        writeText("{\"transfer\":", transfer.id.text)
        writeText(",\"from\":", transfer.from.text)
        writeText(",\"to\":", transfer.to.text)
        writeText(",\"state\":", transfer.state.word)
        writeList(",\"lines\":", transfer.lines) { body, line in
            body.writeText("{\"sku\":", line.sku.text)
            body.writeNumber("requested", line.requested)
            body.writeNumber("shipped", line.shipped)
            body.writeNumber("received", line.received)
            body.writeNumber("rejected", line.rejected)
            body.writeNumber("lost", line.lost)
            body.writeNumber("inTransit", line.inTransit)
            body.writeStaticString("}")
        }
        writeText(",\"document\":", transfer.document?.text)
        writeVersion(transfer.version)
    }

    package mutating func writeSale(_ sale: Sale) {
        writeText("{\"sale\":", sale.id.text)
        writeList(",\"lines\":", sale.lines) { body, line in
            body.writeText("{\"sku\":", line.sku.text)
            body.writeText(",\"location\":", line.location.text)
            body.writeNumber("sold", line.sold)
            body.writeNumber("returned", line.returned)
            body.writeStaticString("}")
        }
        writeVersion(sale.version)
    }

    package mutating func writeOffer(_ offer: Offer) {
        writeText("{\"sku\":", offer.sku.text)
        writeText(",\"location\":", offer.location.text)
        for field in Offer.fields { write(field, of: offer) }
        writeVersion(offer.version)
    }

    /// Writes `{"items":[…],"nextPageToken":…}`, where the token is null on the last page.
    package mutating func writeItems(_ page: ItemPage) {
        writeList("{\"items\":", page.items) { $0.writeEntry($1) }
        if let facets = page.facets {
            let members = Dictionary(grouping: facets, by: \.name).map { name, found in
                JSONValue.Member(name: name, value: .array(found.map { .text($0.value) }))
            }
            writeStaticString(",\"facets\":")
            writeJSON(.object(members.sorted { $0.name < $1.name }))
        }
        writeText(",\"nextPageToken\":", page.nextPageToken)
        writeStaticString("}\n")
    }

    package mutating func writeVersion(_ version: UInt64) {
        writeStaticString(",\"version\":")
        writeDecimal(version)
        writeStaticString("}")
    }
}
