import CLIOutput
import Foundation
import Ledger
import LedgerAPI
import ProcessSupport
import Tabular

/// Parsers for the cells of an import file.
enum FieldText {
    static func identifier<ID: ClientIdentifier>(
        _ text: String,
        _ name: String,
        else reason: Rejection.Reason
    ) throws(Rejection) -> ID {
        guard let id = ID(text) else {
            throw Rejection(
                reason,
                text.isEmpty
                    ? "\(name) is empty" : "\(name) '\(Printable.shortened(text))' \(ID.rule.words)"
            )
        }
        return id
    }

    /// Parses a SKU, and refuses a code that a spreadsheet has rounded to scientific notation.
    static func sku(_ text: String) throws(Rejection) -> SKU {
        try refuseRounded(text, "sku", else: .invalidSKU)
        return try identifier(article(code(text)), "sku", else: .invalidSKU)
    }

    /// Removes the apostrophe with which spreadsheets and exporters keep a numeric code as text.
    static func code(_ text: String) -> String {
        guard text.utf8.first == UInt8(ascii: "'") else { return text }
        let rest = text.drop { $0 == "'" }
        let isNumeric =
            rest.first?.isNumber == true && rest.allSatisfy { $0.isNumber || "-./ Ee".contains($0) }
        return isNumeric ? String(text.dropFirst()) : text
    }

    /// Splits a cell that has several barcodes.
    static func codes(_ text: String) -> [String] {
        text.split(whereSeparator: ItemCode.separators.contains).map { code(String($0)) }
    }

    static func refuseRounded(
        _ text: String,
        _ name: String,
        else reason: Rejection.Reason
    ) throws(Rejection) {
        guard !isRounded(text) else {
            throw Rejection(
                reason,
                """
                \(name) '\(Printable.shortened(text))' is a code that a spreadsheet has rounded, which loses digits: \
                format the column as text, enter the codes again, and save the file
                """
            )
        }
    }

    /// Normalizes a SKU's text: composes accents (NFC), and collapses whitespace to single spaces.
    private static func article(_ text: String) -> String {
        guard !text.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else { return text }
        return text.precomposedStringWithCanonicalMapping.split(whereSeparator: \.isWhitespace)
            .joined(separator: " ")
    }

    /// Returns whether the text looks like a barcode that a spreadsheet has rounded, such as `7.89123E+12`.
    static func isRounded(_ text: String) -> Bool {
        let bytes = Array(text.utf8.drop { $0 == UInt8(ascii: "'") })
        func isDigit(_ byte: UInt8) -> Bool { UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte }
        guard bytes.count >= 5, bytes[bytes.count - 3] == UInt8(ascii: "+"),
            bytes[bytes.count - 4] | 0x20 == UInt8(ascii: "e"), bytes.suffix(2).allSatisfy(isDigit)
        else { return false }
        return isDigit(bytes[0]) && (bytes.count == 5 || DecimalSign(bytes[1]) != nil)
            && bytes[1..<bytes.count - 4].dropFirst().allSatisfy(isDigit)
    }

    /// Parses a reference, such as a document number.
    ///
    /// Returns nil for an empty cell.
    /// The ledger's references have no accents or spaces, so `NF 881` becomes `NF-881`.
    static func reference(_ text: String, _ name: String) throws(Rejection) -> Reference? {
        guard !text.isEmpty else { return nil }
        return try identifier(plain(text), name, else: .invalidDocument)
    }

    /// Returns a text without accents, and with hyphens for spaces.
    static func plain(_ text: String) -> String { Reference.documentText(text) }

    /// Parses a price in `currency` or, if that is empty, in the currency whose sign the text has.
    ///
    /// The price must not be negative.
    static func price(
        _ text: String,
        _ sign: DecimalSign,
        currency: String
    ) throws(Rejection) -> Money {
        var currency = currency
        let number: NumberText
        do throws(NumberText.ParseError) {
            number = try NumberText(
                text,
                sign,
                decimals: Money.decimals(of: currency)
            )
        } catch {
            throw Rejection(.invalidPrice, "price '\(Printable.shortened(text))' \(error)")
        }
        if !number.mark.isEmpty {
            if currency.isEmpty { currency = CurrencyMark.currency(number.mark) ?? "" }
            guard currency.isEmpty || CurrencyMark.fits(number.mark, currency) else {
                throw Rejection(
                    .invalidPrice,
                    """
                    price '\(Printable.shortened(text))' is not in the line's currency, \
                    \(Printable.shortened(currency))
                    """
                )
            }
        }
        let price: Money
        do throws(Money.ParseError) {
            price = try Money(number.digits, currency: currency)
        } catch {
            let isMissing = error == .notACurrency && currency.isEmpty
            throw Rejection(
                .invalidPrice,
                isMissing
                    ? "the price has no currency: add a column currency, or use --currency, such as --currency EUR"
                    : error == .notACurrency
                        ? "currency '\(Printable.shortened(currency))' \(error)"
                        : "price '\(Printable.shortened(text))' \(error)"
            )
        }
        guard price.amount >= 0 else {
            throw Rejection(.invalidPrice, "price '\(Printable.shortened(text))' is negative")
        }
        return price
    }

    /// The names of packages, which other systems use as units for goods that are counted by the piece.
    private static let packages: Set = [
        "box", "pack", "case", "pair", "set", "kit", "bottle", "can", "bag", "roll", "cx", "caixa",
        "pct", "pacote", "fd", "fardo", "dz", "par", "garrafa", "lata", "saco", "rolo", "caja",
        "paquete", "botella", "bolsa", "pza", "pieza",
    ]

    /// Returns the unit that a file means by `name`: an empty string for pieces, or nil if it is unknown.
    static func unit(named name: String) -> String? {
        if let unit = Measure.unit(named: name) { return unit }
        let word = plain(name).lowercased().filter { $0 != "." }
        return packages.contains(word) ? "" : Measure.unit(named: word)
    }

    /// Replaces the line breaks and tabs in a cell's text with spaces.
    static func oneLine(_ text: String) -> String {
        guard text.utf8.contains(where: { 0x09...0x0D ~= $0 }) else { return text }
        return text.split { $0.isNewline || $0 == "\t" }.joined(separator: " ")
    }

    /// English, Portuguese and Spanish synonyms for the values that `choiceIndex` accepts, written without accents.
    private static let synonyms = [
        "true": "yes", "1": "yes", "y": "yes", "sim": "yes", "s": "yes", "verdadeiro": "yes",
        "false": "no", "0": "no", "n": "no", "nao": "no", "falso": "no",
        "loja": "store", "filial": "store", "shop": "store",
        "deposito": "warehouse", "armazem": "warehouse",
        "ativo": "active", "ativa": "active", "activo": "active", "activa": "active",
        "arquivado": "archived", "fechado": "closed", "fechada": "closed",
        "si": "yes", "verdadero": "yes", "tienda": "store", "almacen": "warehouse",
        "archivado": "archived", "cerrado": "closed", "cerrada": "closed",
    ]

    /// Returns the index of `text` in `words`, ignoring case and accents, and accepting `synonyms`.
    static func choiceIndex(
        of text: String,
        in words: [String],
        _ name: String
    ) throws(Rejection) -> Int {
        let lowered = plain(text).lowercased()
        guard let choiceIndex = words.firstIndex(of: synonyms[lowered] ?? lowered) else {
            throw Rejection(
                .invalidWord,
                "\(name) '\(Printable.shortened(text))' must be one of "
                    + words.joined(separator: ", ")
            )
        }
        return choiceIndex
    }

}
