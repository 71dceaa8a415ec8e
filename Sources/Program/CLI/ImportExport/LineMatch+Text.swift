import Invoices
import Ledger
import NFe

/// The sentences with which `estoque import invoice` asks about a line.
extension LineMatch {
    /// Returns the text that follows "Line 3".
    func text(of question: Question) -> String {
        let (number, sold) = (line.number, line.sold)
        let match = "add --match \(number)=SKU or --skip \(number)"
        let said = evidence.map(text).joined(separator: "; ")
        switch question {
        case .operation:
            return
                " has CFOP \(line.cfop), \(line.operation.text): add --as \(number)=purchase, --as \(number)=bonus or --skip \(number)"
        case .noItem: return " matches no item: \(match)"
        case .sharedCode: return " shares its code with another product: \(match)"
        case .itemsDiffer: return " could be several items (\(said)): \(match)"
        case .productChanged:
            return " has another barcode or description than last time (\(said)): \(match)"
        case .otherBarcode:
            return
                " has barcode \(sold.gtin ?? line.taxed.gtin ?? ""), which no item has (\(said)): \(match)"
        case .noPack, .quantitiesDiffer:
            return
                ": how much \(item?.sku.text ?? "") is in one \(sold.unit)\(said.isEmpty ? "" : " (\(said))")? Add --pack \(number)=SIZE, so that \(sold.text) × SIZE is a valid quantity"
        }
    }

    private func text(of evidence: Evidence) -> String {
        let source =
            switch evidence.source {
            case .soldBarcode: "barcode \(line.sold.gtin ?? "")"
            case .taxedBarcode: "the taxed unit's barcode \(line.taxed.gtin ?? "")"
            case .code: "code \(line.code)"
            case .remembered: "an earlier invoice"
            case .listedPack: "the supplier's listed pack"
            case .soldQuantity: "the sold quantity, \(line.sold.text) \(line.sold.unit),"
            case .taxedQuantity: "the taxed quantity, \(line.taxed.text) \(line.taxed.unit),"
            }
        return
            "\(source) says \(evidence.packSize.map { evidence.item.measure.label($0) } ?? evidence.item.sku.text)"
    }
}

extension [LineMatch] {
    /// A sentence for each CFOP that keeps lines from being booked at their price.
    var cfopNotes: [String] {
        let unusual = filter { $0.isSkipped && $0.isLeftOutByCFOP || $0.isFree }
        let notes = unusual.map { match in
            let effect =
                match.isFree
                ? "Its goods are booked at no cost."
                : "Its lines are left out. To book one all the same, add --as LINE=purchase."
            return "CFOP \(match.line.cfop) is \(match.line.operation.text). \(effect)"
        }
        return Set(notes).sorted()
    }
}

extension NFe.Operation {
    fileprivate var text: String {
        switch self {
        case .sale: "a sale"
        case .bonus: "a bonus"
        case .billOnly: "a bill for goods that come with another invoice"
        case .billedElsewhere: "a shipment of goods that their seller bills on another invoice"
        case .packaging: "returnable packaging"
        case .transfer: "a transfer between branches, which `estoque transfer` books"
        case .notASale: "a service, a loan, a return or a tax entry"
        case .other: "an operation that may or may not be a purchase"
        }
    }
}
