import Ledger
import NFe

/// The items that a line's barcodes, its code and earlier invoices point to.
struct ItemClues {
    /// A supplier's entry with its item, which is active.
    struct Listing {
        let entry: SupplierItem
        let item: Item
    }

    var bySoldBarcode: Item?
    var byTaxedBarcode: Item?
    var byCode: Listing?
    /// The entries that this product taught, and whose code was dropped because other products have it too.
    var byFingerprint: [Listing] = []
    /// Whether another product of the same invoice has the line's code.
    var isCodeShared = false
}

/// Decides which item a line is, and whether its goods become stock.
extension LineMatch {
    /// Takes the user's answer, or else the item on which all evidence agrees, or else adds a question.
    mutating func identify(_ clues: ItemClues, answered: Item?) {
        let scanned = [clues.bySoldBarcode, clues.byTaxedBarcode]
        fingerprint.owners = Fingerprint.hash(scanned.map { $0?.sku.text ?? "" })
        if let answered {
            (item, basis) = (answered, .answer)
            return
        }
        let earlier = Fingerprint(of: clues.byCode?.entry)
        let isCodeConfirmed = earlier?.product == fingerprint.product
        let byCode = isCodeConfirmed || !clues.isCodeShared ? clues.byCode : nil
        let remembered = isCodeConfirmed ? [] : clues.byFingerprint
        let listed = (byCode.map { [$0] } ?? []) + remembered
        let sources: [(Evidence.Source, Item?)] = [
            (.soldBarcode, clues.bySoldBarcode), (.code, byCode?.item),
            (.taxedBarcode, clues.byTaxedBarcode),
        ]
        let found =
            sources.compactMap { source, item in item.map { Evidence(source: source, item: $0) } }
            + remembered.map { Evidence(source: .remembered, item: $0.item) }
        if listed.count == 1, let settled = Fingerprint(of: listed[0].entry),
            settled.product == fingerprint.product, settled.owners == fingerprint.owners
        {
            item = listed[0].item
            basis = clues.bySoldBarcode?.sku == listed[0].item.sku ? .gtin : .code
        } else if let question = doubt(about: found, clues, earlier) {
            questions.append(question)
            evidence = found
        } else {
            item = found[0].item
            basis = [.soldBarcode, .taxedBarcode].contains(found[0].source) ? .gtin : .code
        }
    }

    private func doubt(
        about found: [Evidence],
        _ clues: ItemClues,
        _ earlier: Fingerprint?
    ) -> Question? {
        guard let first = found.first else { return clues.isCodeShared ? .sharedCode : .noItem }
        guard found.allSatisfy({ $0.item.sku == first.item.sku }) else { return .itemsDiffer }
        guard found.map(\.source) == [.code] else { return nil }
        if let earlier { return earlier.product == fingerprint.product ? nil : .productChanged }
        let hasBarcode = line.sold.gtin != nil || line.taxed.gtin != nil
        return hasBarcode && !first.item.barcodes.isEmpty ? .otherBarcode : nil
    }

    /// Whether the line's CFOP leaves it out, unless the user says that its goods become stock.
    package var isLeftOutByCFOP: Bool { ![.sale, .bonus, .other].contains(line.operation) }

    /// Decides whether the goods are bought or free, or adds a question.
    mutating func treat(as answered: InvoiceChoices.Treatment?, entry: SupplierItem?) {
        func mark(_ treatment: InvoiceChoices.Treatment) -> String {
            line.cfop + treatment.rawValue
        }
        if let earlier = Fingerprint(of: entry), earlier.product == fingerprint.product {
            fingerprint.operation = earlier.operation
        }
        let usual: InvoiceChoices.Treatment? =
            switch line.operation {
            case .sale: .purchase
            case .bonus: .bonus
            case .other:
                InvoiceChoices.Treatment.allCases.first { mark($0) == fingerprint.operation }
            default: nil
            }
        guard let treatment = answered ?? usual else {
            questions.insert(.operation, at: 0)
            quantity = nil
            return
        }
        isFree = treatment == .bonus
        if line.operation == .other { fingerprint.operation = mark(treatment) }
    }
}

extension [LineMatch] {
    /// The lines to book.
    ///
    /// The ledger remembers one pack for each code, so a product that comes in cases and singly teaches its case.
    var invoiceLines: [InvoiceLine] {
        func name(_ match: LineMatch) -> [String] { [match.item?.sku.text ?? "", match.line.code] }
        let booked = filter { $0.quantity != nil }
        let teachers = Dictionary(booked.map { (name($0), $0) }) { first, second in
            var larger = first.pack?.size ?? 0 >= second.pack?.size ?? 0 ? first : second
            if let asked = [second, first].first(where: { $0.line.operation == .other }) {
                larger.fingerprint.operation = asked.fingerprint.operation
            }
            return larger
        }
        return booked.compactMap { match in
            guard let item = match.item, let quantity = match.quantity,
                let teacher = teachers[name(match)], let pack = teacher.pack
            else { return nil }
            var line = InvoiceLine(
                sku: item.sku,
                quantity: quantity,
                cost: match.cost,
                code: match.line.code,
                packSize: pack.size,
                packUnit: pack.unit
            )
            line.fingerprint = teacher.fingerprint.text
            return line
        }
    }
}
