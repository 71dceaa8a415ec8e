/// What a buyer needs of a Brazilian electronic invoice, an NF-e of version 4.00.
///
/// Amounts are in centavos. A value exists only for an authorized invoice that its file doesn't cancel.
/// The signature is not verified.
package struct NFe: Equatable, Sendable {
    /// The largest file that is read; the tax authority itself accepts 500 KB.
    package static let bytesMax = 4 << 20
    package static let linesMax = 990
    package static let currency = "BRL"

    /// A quantity of an invoice's line, in a unit that the supplier names freely.
    package struct Count: Equatable, Sendable {
        package static let decimals = 4
        package static let one: Int64 = 10_000

        /// The quantity in ten-thousandths of `unit`.
        package var amount: Int64
        /// The unit in capitals, such as `UN`, `CX` or `KG`.
        package var unit: String
        /// The barcode of one `unit`, or nil if the invoice gives none.
        package var gtin: String?

        /// The quantity as a decimal number without trailing zeros.
        package var text: String {
            var fraction = String(Self.one + amount % Self.one).dropFirst()
            while fraction.last == "0" { fraction.removeLast() }
            return "\(amount / Self.one)" + (fraction.isEmpty ? "" : ".\(fraction)")
        }
    }

    package struct Line: Equatable, Sendable {
        /// The line's position in the invoice, from 1.
        package var number: Int
        /// The supplier's own code for the product.
        package var code: String
        package var description: String
        /// The four digits that say why the goods move.
        package var cfop: String
        /// The quantity in the unit of sale, which is often a case.
        package var sold: Count
        /// The same goods in the unit of taxation, which is often a piece.
        package var taxed: Count
        /// The goods' price with freight, insurance, other charges and added taxes, less discounts.
        package var cost: Int64

        package var operation: Operation { Operation(cfop: cfop) }
    }

    /// The access key of 44 characters, which identifies the invoice in the whole country.
    package var key: String
    package var number: String
    package var series: String
    /// The day of issue at the supplier, as `YYYY-MM-DD`.
    package var issuedOn: String
    /// The day on which the supplier expects to deliver, if the invoice says so.
    package var deliveryOn: String?
    /// The supplier's CNPJ or CPF, without punctuation.
    package var supplierTaxID: String
    package var supplierName: String
    /// The buyer's CNPJ or CPF, or nil for a buyer abroad.
    package var recipientTaxID: String?
    /// The distinct numbers of the buyer's orders that the invoice names, in order of appearance.
    package var orders: [String]
    package var lines: [Line]
    /// The total that the invoice states, which can include charges that belong to no line.
    package var total: Int64
    /// Whether the invoice shows IBS, CBS or IS that neither its total nor the costs include.
    package var leavesOutNewTaxes: Bool

    /// The words with which messages name the invoice.
    package var name: String { Self.name(number: number, supplier: supplierName) }

    static func name(number: String, supplier: String) -> String {
        "invoice \(number) of \(supplier)"
    }

    /// Returns the check digit of the first 43 characters of a key, in which a letter counts as its ASCII code less 48.
    package static func checkDigit(of characters: some BidirectionalCollection<UInt8>) -> UInt8 {
        let sum = characters.reversed().enumerated().reduce(0) {
            $0 + (Int($1.element) - 48) * (2 + $1.offset % 8)
        }
        return UInt8(ascii: "0") + UInt8(sum % 11 < 2 ? 0 : 11 - sum % 11)
    }
}
