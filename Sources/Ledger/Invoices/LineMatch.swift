package import Ledger
package import NFe

/// One line of an invoice with its item and its quantity, as far as they are known.
///
/// The raw values of its enums are the names that JSON shows.
package struct LineMatch: Equatable, Sendable {
    /// How the item was found.
    package enum Basis: String, CaseIterable, Sendable {
        case gtin = "GTIN"
        case code = "CODE"
        case answer = "ANSWER"
    }

    /// The reason why a line needs an answer.
    package enum Question: String, CaseIterable, Sendable {
        /// The CFOP doesn't say that the goods become stock.
        case operation = "OPERATION"
        case noItem = "NO_ITEM"
        /// Nothing but the code could find the item, and other products of the invoice have that code too.
        case sharedCode = "SHARED_CODE"
        case itemsDiffer = "ITEMS_DIFFER"
        /// The code is known, but it last came with another barcode or description.
        case productChanged = "PRODUCT_CHANGED"
        /// The code is known, but its item has other barcodes than the line.
        case otherBarcode = "OTHER_BARCODE"
        case noPack = "NO_PACK"
        case quantitiesDiffer = "QUANTITIES_DIFFER"
    }

    /// What one source says about the line's item or quantity.
    package struct Evidence: Equatable, Sendable {
        package enum Source: String, CaseIterable, Sendable {
            case soldBarcode = "SOLD_BARCODE"
            case taxedBarcode = "TAXED_BARCODE"
            case code = "CODE"
            /// An earlier invoice.
            case remembered = "REMEMBERED"
            /// The pack that somebody entered for the supplier's item.
            case listedPack = "LISTED_PACK"
            case soldQuantity = "SOLD_QUANTITY"
            case taxedQuantity = "TAXED_QUANTITY"
        }

        package let source: Source
        package let item: Item
        /// The quantity in one unit of sale, or nil if the evidence is about the item.
        package var packSize: Quantity?
        /// The line's quantity with that pack, or nil if the item can't have it.
        package var quantity: Quantity?
        /// Whether the evidence can only contradict, and is too weak to decide by itself.
        var isWeak = false
    }

    struct Pack: Equatable {
        var size: Quantity
        /// The name that the supplier's invoices give this pack.
        var unit: String
    }

    package let line: NFe.Line
    package var item: Item?
    package var basis: Basis?
    /// Whether the user or the CFOP leaves the line out.
    package var isSkipped = false
    /// Whether the goods are booked at no cost.
    package var isFree = false
    /// The line's quantity in the item's smallest step, or nil if it is left out or has a question.
    package var quantity: Quantity?
    package var questions: [Question] = []
    /// What each source says about the item or the quantity that is in question.
    package var evidence: [Evidence] = []
    /// The pack that the ledger should remember for the supplier's code.
    var pack: Pack?
    var fingerprint: Fingerprint

    init(_ line: NFe.Line) {
        self.line = line
        fingerprint = Fingerprint(line)
    }

    /// Whether the line needs an answer before the invoice can be booked.
    package var isOpen: Bool { !questions.isEmpty }
    /// The cost with which the line is booked.
    package var cost: Int64 { isFree ? 0 : line.cost }
}
