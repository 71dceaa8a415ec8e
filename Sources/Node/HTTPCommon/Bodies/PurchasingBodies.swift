import HTTPSupport
package import Ledger
import LedgerAPI
import NIOCore

/// Writes suppliers and purchase orders as JSON.
extension ByteBuffer {
    mutating func writeSupplier(_ supplier: Supplier) {
        writeText("{\"supplier\":", supplier.id.text)
        writeText(",\"name\":", supplier.name)
        writeText(",\"taxId\":", supplier.taxID)
        writeText(",\"contact\":", supplier.contact)
        writeText(",\"currency\":", supplier.currency)
        writeNumber("leadDays", Int64(supplier.leadDays))
        writeNumber("tolerance", Int64(supplier.tolerance))
        writeNumber("version", Int64(clamping: supplier.version))
        writeStaticString("}")
    }

    /// Writes an order with its costs, which only staff may see.
    package mutating func writePurchaseOrder(_ order: PurchaseOrder) {
        writeText("{\"order\":", order.id.description)
        writeText(",\"supplier\":", order.supplier.text)
        writeText(",\"supplierName\":", order.supplierName)
        writeText(",\"location\":", order.location.text)
        writeText(",\"state\":", order.state.word)
        writeText(",\"currency\":", order.currency)
        writeNumber("tolerance", Int64(order.tolerance))
        writeText(",\"expected\":", order.expected?.description)
        writeText(",\"note\":", order.note)
        writeText(",\"created\":", order.created.rfc3339)
        writeCost(",\"totalCost\":", order.totalCost)
        writeList(",\"invoices\":", order.invoices) { $0.writeJSONString($1.text) }
        writeNumber("version", Int64(clamping: order.version))
        writeList(",\"lines\":", order.lines) { $0.writePurchaseLine($1) }
        writeStaticString("}")
    }

    private mutating func writePurchaseLine(_ line: PurchaseOrderLine) {
        writeText("{\"sku\":", line.sku.text)
        writeMeasure(line.measure)
        writeNumber("ordered", line.ordered)
        writeNumber("surplus", line.surplus)
        writeNumber("received", line.received)
        writeNumber("rejected", line.rejected)
        writeNumber("cancelled", line.cancelled)
        writeNumber("open", line.open)
        writeNumber("invoiced", line.invoiced)
        writeCost(",\"cost\":", line.cost)
        writeNumber("invoicedCost", line.invoicedCost)
        writeStaticString("}")
    }

    private mutating func writeCost(_ prefix: StaticString, _ cost: Int64?) {
        writeStaticString(prefix)
        if let cost { writeDecimal(cost) } else { writeStaticString("null") }
    }
}
