import CLIOutput
import Foundation
import Ledger
import ProcessSupport
import Tabular

/// Stops an import of UTF-8 text that was read as Windows-1252, by another program or because of a wrong `--encoding`.
struct MojibakeDetector {
    private let encoding: TextEncoding
    private var misread: (line: Int, text: String, original: String)?
    /// The first line with non-ASCII text that can't be the result of such a misreading.
    private var soundLine: Int?

    init(readAs encoding: TextEncoding) { self.encoding = encoding }

    /// Whether one sound line clears the file; with Windows-1252, the import itself would garble any other.
    private var isSound: Bool { soundLine != nil && encoding != .windows1252 }

    mutating func note(_ row: TableRow) {
        guard !isSound, soundLine == nil || misread == nil else { return }
        guard row.bytes.contains(where: { $0 >= 0x80 }) else { return }
        for text in row.fields where text.utf8.contains(where: { $0 >= 0x80 }) {
            if let original = Self.original(of: text) {
                misread = misread ?? (row.line, text, original)
            } else {
                soundLine = soundLine ?? row.line
            }
        }
    }

    /// Returns the UTF-8 text that gives `text` when it is read as Windows-1252, or nil if there is none.
    private static func original(of text: String) -> String? {
        // Windows reads the five bytes that the code page lacks as the control characters of the same number.
        let bytes = text.unicodeScalars.map {
            UInt8(exactly: $0.value) ?? String($0).data(using: .windowsCP1252)?.first ?? 0xFF
        }
        guard let original = String(validating: bytes, as: UTF8.self) else { return nil }
        // The end of a word in capitals and the sign after it, as in `NESCAFÉ®`, are valid UTF-8 by chance.
        return text.contains(/[A-Z]{2}[ÃÁÉÍÓÚ][®™\u{A0}]/) ? nil : original
    }

    func check() throws(FileError) {
        guard !isSound, let misread else { return }
        let remedy =
            if encoding != .windows1252 {
                "a program misread the file as Windows-1252 and saved it. Open the original file as UTF-8, or use a workbook (.xlsx)"
            } else if let soundLine {
                "the file was read as Windows-1252. That line is UTF-8 and line \(soundLine) is not, so put each kind of line into a file of its own"
            } else {
                "the file was read as Windows-1252. It is UTF-8, so leave out --encoding"
            }
        throw FileError(
            """
            '\(Printable.shortened(misread.text))' on line \(misread.line) was \
            '\(Printable.shortened(misread.original))' before \(remedy); nothing was imported
            """
        )
    }
}

/// Infers the decimal sign from all of a file's numbers.
struct DecimalSignDetector: Sendable {
    private struct Example {
        var line: Int
        var text: String
    }

    private var point: Example?
    private var comma: Example?
    private var openPoint: Example?
    private var openComma: Example?
    /// The decimal separator that usually goes with the file's field separator, if there is one.
    private let usual: DecimalSign?
    private let measures: Measures?
    /// The first ambiguous quantity that has the usual separator and may be a weight, such as `1.250` for 1.250 kg.
    private var weight: (example: Example, unit: String)?

    init(separator: UInt8, _ measures: Measures?) {
        usual = [UInt8(ascii: ","): .point, UInt8(ascii: ";"): .comma][separator]
        self.measures = measures
    }

    mutating func note(_ row: TableRow, _ field: NumberField) {
        let text = row.trimmed(field.index)
        let example = Example(line: row.line, text: text)
        switch NumberShape(text) {
        case .plain: break
        case .decimal(.point): if point == nil { point = example }
        case .decimal(.comma): if comma == nil { comma = example }
        case .open(let sign):
            // A price isn't ambiguous if its currency has three decimals or none.
            let currency = field.currency.map(row.trimmed)?.uppercased() ?? ""
            let decimals = Money.decimals(of: currency)
            guard field.currency == nil || decimals == 2 else { return }
            if sign == usual, let unit = unit(of: row, field) {
                weight = weight ?? (example, unit)
            } else if sign == .point {
                openPoint = openPoint ?? example
            } else {
                openComma = openComma ?? example
            }
        }
    }

    /// Adds what another detector has seen in other columns of the same file.
    mutating func merge(_ other: Self) {
        (point, comma) = (point ?? other.point, comma ?? other.comma)
        (openPoint, openComma) = (openPoint ?? other.openPoint, openComma ?? other.openComma)
        weight = weight ?? other.weight
    }

    /// Returns the unit of a quantity that can have three decimal places, or an empty one until the measures are known.
    private func unit(of row: TableRow, _ field: NumberField) -> String? {
        guard let sku = field.sku.flatMap({ try? FieldText.sku(row.trimmed($0)) }) else {
            return nil
        }
        guard let measure = measures?[sku] else { return "" }
        return measure.decimals >= 3 ? measure.unit : nil
    }

    /// Whether the decimal sign depends on the ledger's measures, which the detector doesn't have.
    var needsMeasures: Bool { measures == nil && weight != nil && point == nil && comma == nil }

    /// A phrase for the user, if only the items' units show what the file's numbers mean.
    var summary: String? {
        guard let (example, unit) = weight, let usual, point == nil, comma == nil else {
            return nil
        }
        return
            "'\(Printable.shortened(example.text))' on line \(example.line) is in \(unit), with a decimal \(usual)"
    }

    /// Returns the file's decimal sign; with `trustsPoints`, `1.000` is one.
    func decimalSign(configured: DecimalSign?, trustsPoints: Bool) throws(FileError) -> DecimalSign
    {
        if let configured { return configured }
        switch (point, comma) {
        case (let point?, let comma?):
            throw FileError(
                """
                line \(point.line) has '\(Printable.shortened(point.text))' but line \(comma.line) has \
                '\(Printable.shortened(comma.text))': choose the decimal separator with --decimal point or --decimal \
                comma; nothing was imported
                """,
                asking: FileQuestion(.decimal, example: Printable.shortened(comma.text))
            )
        case (nil, _?): return .comma
        case (_?, nil): return .point
        case (nil, nil): break
        }
        guard let open = openComma ?? (trustsPoints ? nil : openPoint) else {
            return weight == nil ? .point : usual ?? .point
        }
        throw FileError(
            """
            '\(Printable.shortened(open.text))' on line \(open.line) may mean thousands or decimals: choose the \
            decimal separator with --decimal comma or --decimal point; nothing was imported
            """,
            asking: FileQuestion(.decimal, example: Printable.shortened(open.text))
        )
    }
}

/// Finds rows that have the same subject, such as the same SKU.
struct DuplicateDetector {
    private var first: [UInt64: Int32] = [:]
    private var repeated: [UInt64: [Int]] = [:]
    /// The column of SKUs, if a former SKU in it is the same subject as its item's present one.
    private let renames: (column: Int, aliases: [SKU: SKU])?

    init(renames: (column: Int, aliases: [SKU: SKU])? = nil) { self.renames = renames }

    mutating func note(_ row: TableRow, _ subject: [Int]) {
        let hash = hash(row, subject)
        guard let line = first.updateValue(Int32(clamping: row.line), forKey: hash) else { return }
        repeated[hash, default: [Int(line)]].append(row.line)
    }

    /// Frees the memory that only ``note(_:_:)`` needs.
    mutating func finish() { first = [:] }

    /// Returns the lines with the same subject as a row, including its own, or nil if it has no duplicate.
    func lines(like row: TableRow, _ subject: @autoclosure () -> [Int]) -> [Int]? {
        repeated.isEmpty ? nil : repeated[hash(row, subject())]
    }

    private func hash(_ row: TableRow, _ subject: [Int]) -> UInt64 {
        var bytes: [UInt8] = []
        for index in subject {
            var text = FieldText.code(row.trimmed(index))
            if let renames, index == renames.column, let sku = try? FieldText.sku(text) {
                text = (renames.aliases[sku] ?? sku).text
            }
            bytes.append(contentsOf: text.utf8)
            bytes.append(0)
        }
        return SipHash128(bytes.span).first
    }
}

/// Stops an import that has chosen the wrong one of several columns that could be the price.
struct RivalPrices {
    /// The names of columns that have a price only for some items, or may have another amount than the price.
    private static let doubtful = ["saleprice", "valor", "valorunitario"]
    /// The words that make a heading name another amount than an item's usual price.
    private static let otherAmounts: Set = [
        "cost", "custo", "costo", "coste", "purchase", "compra", "supplier", "supply", "fornecedor",
        "proveedor", "wholesale", "atacado", "mayoreo", "total", "sale", "special", "compare",
        "promo", "promocional", "oferta", "old", "antigo", "anterior",
    ]

    /// Returns whether a heading that is no known name of the price looks like one, as `Price tax excluded` does.
    static func looksLikePrice(_ text: String) -> Bool {
        let words = ColumnName.words(of: text)
        return words.contains(where: ["price", "preco", "precio"].contains)
            && !words.contains(where: otherAmounts.contains)
    }

    private let header: TableHeader
    private let chosen: Int
    private let rivals: [Int]

    init?(_ header: TableHeader, _ map: ColumnMap) {
        guard let chosen = header.index(of: "price"), header.isGuessed(chosen) else { return nil }
        let names = (Item.otherNames["price"] ?? []) + ["listprice", "normalprice", "baseprice"]
        self.header = header
        self.chosen = chosen
        rivals = header.texts.indices.filter { index in
            let name = ColumnName.simplified(header.texts[index])
            return header.names[index] == nil && map.meaning(of: header.texts[index]) == nil
                && (names.contains(name) || Self.looksLikePrice(header.texts[index]))
                && !Self.doubtful.contains(name)
        }
    }

    /// Throws if a row would get no price, although another column has one.
    func check(_ row: TableRow) throws(FileError) {
        guard !row.hasAmount(chosen), let rival = rivals.first(where: row.hasAmount) else {
            return
        }
        let (one, other) = (
            Printable.text(header.texts[chosen]), Printable.text(header.texts[rival])
        )
        throw FileError(
            """
            both \(one) and \(other) could be the price, and line \(row.line) has only \(other): choose with \
            --map "\(other)=price" or --map "\(one)=price"; nothing was imported
            """,
            asking: FileQuestion(
                .column,
                field: "price",
                columns: [header.texts[chosen], header.texts[rival]]
            )
        )
    }
}
