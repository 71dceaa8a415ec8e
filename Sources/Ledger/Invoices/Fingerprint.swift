import Ledger
import NFe

/// The evidence with which a line was booked, which the ledger stores beside the supplier's code.
///
/// A later line with the same evidence is booked the same way, without a question. Each part but the last is a hash.
struct Fingerprint: Equatable {
    /// The line's code and barcodes, or its code and description if it has no barcode.
    var product: String
    /// The items that have the line's barcodes.
    var owners = ""
    /// The unit of sale, and what the invoice and the catalogue say that it holds.
    var count = ""
    /// The CFOP about which the user was asked, with the answer, or an empty string.
    var operation = ""

    init(_ line: NFe.Line) {
        let barcodes = [line.sold.gtin, line.taxed.gtin].compactMap { $0.map { ItemCode($0).text } }
        // Beside a barcode the description doesn't count, because it often names the lot.
        let names = barcodes.isEmpty ? [line.description.uppercased()] : Set(barcodes).sorted()
        product = Self.hash([line.code] + names)
    }

    /// Returns nil for an entry that no invoice has taught.
    init?(of entry: SupplierItem?) {
        let parts = entry?.fingerprint.split(separator: ".", omittingEmptySubsequences: false)
        guard let parts = parts?.map(String.init), parts.count == 4 else { return nil }
        (product, owners, count, operation) = (parts[0], parts[1], parts[2], parts[3])
    }

    var text: String { [product, owners, count, operation].joined(separator: ".") }

    /// Returns the FNV-1a hash of some texts, which must be the same in every release.
    static func hash(_ texts: [String]) -> String {
        let hash = texts.joined(separator: "\n").utf8.reduce(UInt64(0xCBF2_9CE4_8422_2325)) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01B3
        }
        return String(hash, radix: 36)
    }
}
