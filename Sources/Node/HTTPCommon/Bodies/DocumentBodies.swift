import HTTPSupport
import JSON
package import Ledger
import LedgerAPI
package import LedgerQueries
import NIOCore
package import NodeInterface
import Shapes

/// Writes documents as JSON objects, without a final newline because history entries embed them.
extension ByteBuffer {
    package mutating func writeTransfer(_ transfer: Transfer, measures: MeasureDirectory) {
        writeJSON(Transfer.shape.json(transfer, .http(measures)))
    }

    package mutating func writeOffer(_ offer: Offer, measure: Measure) {
        writeText("{\"sku\":", offer.sku.text)
        writeMeasure(measure)
        writeText(",\"location\":", offer.location.text)
        for field in Offer.fields { write(field, of: offer) }
        writeVersion(offer.version)
    }

    /// Writes `{"items":[…],"nextPageToken":…}`, where the token is null on the last page.
    package mutating func writeItems(_ page: ItemPage) {
        writeList("{\"items\":", page.items) { $0.writeEntry($1) }
        if !page.variants.isEmpty {
            writeLiteral(",\"variants\":{")
            for (index, product) in page.variants.keys.sorted().enumerated() {
                writeText(index > 0 ? "," : "", product)
                writeList(":", page.variants[product] ?? []) { $0.writeEntry($1) }
            }
            writeLiteral("}")
        }
        if let facets = page.facets {
            let members = Dictionary(grouping: facets, by: \.name).map { name, found in
                JSONValue.Member(name: name, value: .array(found.map { .text($0.value) }))
            }
            writeLiteral(",\"facets\":")
            writeJSON(.object(members.sorted { $0.name < $1.name }))
        }
        writeText(",\"nextPageToken\":", page.nextPageToken)
        writeLiteral("}\n")
    }

    package mutating func writeVersion(_ version: UInt64) {
        writeDecimal(",\"version\":", version)
        writeLiteral("}")
    }
}
