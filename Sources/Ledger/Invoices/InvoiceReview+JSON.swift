package import JSON
package import Ledger
import NFe

extension InvoiceReview {
    /// Returns the review as HTTP and the command line show it; they differ in how they write a quantity.
    package func json(quantity: (Quantity, Measure) -> JSONValue) -> JSONValue {
        let orderName: String? =
            switch order {
            case .existing(let id)?: id.description
            case .new?: "new"
            case nil: nil
            }
        return [
            "key": .string(invoice.key), "number": .string(invoice.number),
            "issued": .string(invoice.issuedOn), "total": .integer(invoice.total),
            "currency": .string(NFe.currency), "supplier": .string(supplier.text),
            "supplierName": .string(invoice.supplierName),
            "supplierTaxId": .string(invoice.supplierTaxID), "newSupplier": .bool(isNewSupplier),
            "location": .text(location?.text), "order": .text(orderName),
            "openOrders": .array(openOrders.map { .string($0.description) }),
            "bookedTo": .text(bookedTo?.description), "ready": .bool(command != nil),
            "warnings": .array(warnings.map { .string($0.rawValue) }),
            "lines": .array(lines.map { $0.json(quantity) }),
        ]
    }
}

extension LineMatch {
    fileprivate func json(_ write: (Quantity, Measure) -> JSONValue) -> JSONValue {
        let measure = item?.measure ?? .piece
        let members: JSONValue = [
            "line": .integer(Int64(line.number)), "code": .string(line.code),
            "description": .string(line.description),
            "gtin": .text(line.sold.gtin ?? line.taxed.gtin),
            "count": .string(line.sold.text), "countUnit": .string(line.sold.unit),
            "cost": .integer(line.cost), "skipped": .bool(isSkipped), "sku": .text(item?.sku.text),
            "title": .text(item?.title), "matchedBy": .text(basis?.rawValue),
            "quantity": quantity.map { write($0, measure) } ?? .null,
        ]
        guard measure.isMeasured else { return members }
        return members + [
            "unit": .string(measure.unit), "decimals": .integer(Int64(measure.decimals)),
        ]
    }
}
