import Ledger
import ProcessSupport
import Tabular

/// Recognizes the headings of columns that have one store's stock.
struct StoreHeadings {
    /// The words that may stand beside a store's name, as in `Stock at Porto`.
    private static let stockWords = Set(
        ColumnName.quantities + ["saldo", "inicial", "opening", "in", "at", "em", "en", "na", "no"]
    )
    private static let storeWords: Set = ["loja", "store", "shop", "tienda", "filial", "sucursal"]
    /// The first words of headings whose numbers are no stock.
    private static let otherNumbers: Set = [
        "total", "totais", "minimo", "minima", "minimum", "maximo", "maxima", "maximum", "peso",
        "weight", "altura", "height", "largura", "width", "comprimento", "length", "profundidade",
        "depth", "ncm", "cest", "cfop", "cst", "codigo", "code", "cod", "margem", "margin",
        "margen", "markup", "iva", "icms", "ipi", "tax", "vat", "desconto", "discount", "descuento",
        "preco", "price", "precio", "custo", "cost", "costo", "valor",
    ]
    /// The whole headings whose numbers are no stock; a store's name may begin with one of them.
    private static let otherHeadings: Set = ["min", "max", "id", "ano", "year", "origem"]

    private let names: LocationNames

    init(_ locations: [Location]) { names = LocationNames(locations) }

    /// Returns the one location that a heading names, or nil.
    func location(named text: String) -> LocationID? {
        let words = Self.words(of: text)
        let forms = [text, words.joined(), words.filter { !Self.storeWords.contains($0) }.joined()]
        for form in forms where !form.isEmpty {
            do {
                if let id = try names.known(form) { return id }
            } catch {
                // The name fits several locations, so the import asks about the column.
                return nil
            }
        }
        return nil
    }

    /// Returns whether a heading leaves it possible that its column has a store's stock.
    static func mayBeStore(_ text: String) -> Bool {
        let words = words(of: text)
        return !otherNumbers.contains(words.first ?? "") && !otherHeadings.contains(words.joined())
    }

    private static func words(of text: String) -> [String] {
        ColumnName.words(of: text).filter { !stockWords.contains($0) }
    }
}

/// Counts the cells of an unmatched column that could be quantities, and those that couldn't.
struct QuantityEvidence {
    let index: Int
    private var quantities = 0
    private var others = 0

    /// The most digits of a quantity; a longer number is a code.
    private static let digitsMax = 6

    init(of index: Int) { self.index = index }

    /// Whether leaving the column out could lose stock.
    var looksLikeStock: Bool { quantities > 0 && quantities >= others }

    mutating func note(_ row: TableRow) {
        guard row.hasFigure(index) else { return }
        // A weight may be written with its unit.
        let text = String(row.trimmed(index).prefix { !$0.isLowercase && $0 != " " })
        let number = (try? NumberText(text, .point)) ?? (try? NumberText(text, .comma))
        if let number, number.mark.isEmpty,
            number.digits.prefix(while: { $0 != "." }).count <= Self.digitsMax
        {
            quantities += 1
        } else {
            others += 1
        }
    }
}

extension TableRow {
    /// Returns whether a cell is empty, or has only the dash that people type for nothing.
    func isVoid(_ index: Int) -> Bool {
        isEmpty(index) || ["-", "–", "—"].contains(trimmed(index))
    }

    /// Returns whether a cell has anything other than nothing or 0.
    func hasFigure(_ index: Int) -> Bool {
        cellProblem(index) != nil || !isVoid(index) && !NumberText.isZero(trimmed(index))
    }
}
