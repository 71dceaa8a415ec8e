import AgentCore
import Barcodes
import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore

/// Writes the answer of `GET /v1/scans` as JSON.
extension ByteBuffer {
    /// Writes the item and the quantity of a scan, followed by whatever else the code states.
    mutating func writeScan(_ scan: ScannedItem, inYear year: Int) {
        writeStaticString("{\"item\":")
        if let stock = scan.stock { writeTillStock(stock) } else { writeStaticString("null") }
        writeString(",\"quantity\":\(scan.quantity.map(String.init) ?? "null")")
        if let total = scan.total { writeNumber("total", total) }
        writeContents(of: scan.barcode, inYear: year)
        writeStaticString("}")
    }

    private mutating func writeContents(of barcode: Barcode, inYear year: Int) {
        if let gtin = barcode.gtin { writeText(",\"gtin\":", gtin) }
        switch barcode.count {
        case .pieces(let count)?, .packages(let count)?: writeNumber("count", count)
        case nil: break
        }
        if let amount = barcode.amount {
            writeText(",\"netAmount\":{\"unit\":", amount.unit.rawValue)
            writeNumber("decimals", Int64(amount.decimals))
            writeNumber("quantity", amount.value)
            writeStaticString("}")
        }
        if let expiry = barcode.expiry { writeText(",\"expiry\":", expiry.text(inYear: year)) }
        if barcode.isInScaleRange { writeStaticString(",\"scaleLabel\":true") }
        if let label = barcode.scaleLabel { writeNumber("scaleCode", label.item) }
    }
}
