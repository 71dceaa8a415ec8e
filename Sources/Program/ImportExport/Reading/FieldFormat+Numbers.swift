import Ledger
import ProcessSupport
import Tabular

/// Parsers for the cells with prices, quantities and other numbers.
///
/// A file has a measured item's quantity as a decimal number of units, and the result counts the item's smallest steps.
extension FieldFormat {
    /// Returns the decimal separator of a cell, which is a point if a workbook types the cell as a number.
    func sign(_ row: TableRow, _ index: Int) -> DecimalSign {
        row.isNumber(index) ? .point : decimal
    }

    /// Returns the text of a cost or a price, with the currency in its column's name unless it has its own.
    func amount(_ row: TableRow, _ index: Int) -> String {
        let text = row.trimmed(index)
        guard let mark = columnMarks[index], (try? NumberText(text, sign(row, index)))?.mark == ""
        else { return text }
        return "\(mark) \(text)"
    }

    /// Parses a price, or returns nil if the cell is empty.
    func price(_ row: TableRow, _ index: Int, currency column: Int?) throws(Rejection) -> Money? {
        let text = amount(row, index)
        guard !text.isEmpty else { return nil }
        return try FieldText.price(text, sign(row, index), currency: namedCurrency(row, column))
    }

    /// Returns the currency that a row's own column or the user's option names, or an empty string.
    func namedCurrency(_ row: TableRow, _ index: Int?) -> String {
        let named = index.map { FieldText.plain(row.trimmed($0)).uppercased() } ?? ""
        return named.isEmpty ? currency ?? "" : named
    }

    /// Parses a positive quantity or, with `isSigned`, any non-zero quantity.
    func quantity(
        _ row: TableRow,
        _ index: Int,
        _ name: String = "quantity",
        isSigned: Bool,
        measure: Measure = .piece
    ) throws(Rejection) -> Quantity {
        let max = LedgerLimits.quantityMax
        let quantity = try steps(row, index, name, measure, .invalidQuantity)
        guard let quantity,
            isSigned ? quantity != 0 && quantity.magnitude <= max : 1...max ~= quantity
        else {
            let most = measure.label(max)
            throw Rejection(
                .invalidQuantity,
                "\(name) '\(Printable.shortened(row.trimmed(index)))' must be \(noun(measure)), "
                    + (isSigned
                        ? "between -\(most) and \(most), and not 0"
                        : "\(measure.label(1)) to \(most)")
            )
        }
        return quantity
    }

    func number(
        _ row: TableRow,
        _ index: Int,
        _ name: String,
        in range: ClosedRange<Quantity>,
        measure: Measure = .piece
    ) throws(Rejection) -> Quantity {
        let number = try steps(row, index, name, measure, .invalidNumber)
        guard let number, range.contains(number) else {
            throw Rejection(
                .invalidNumber,
                "\(name) '\(Printable.shortened(row.trimmed(index)))' must be \(noun(measure)), "
                    + "\(measure.label(range.lowerBound)) to \(measure.label(range.upperBound))"
            )
        }
        return number
    }

    /// Returns the measure of a row's item, and refuses the row if its column `unit` names another one.
    func measure(of sku: SKU, _ row: TableRow, unit index: Int?) throws(Rejection) -> Measure {
        let measure = measures[sku]
        guard let index, !row.isEmpty(index) else { return measure }
        // Shops have many words for their packages, so only a known unit contradicts an item that is sold by the piece.
        guard FieldText.unit(named: row.trimmed(index)) ?? "" != measure.unit else {
            return measure
        }
        let remedy =
            measure.isMeasured
            ? "in \(measure.unit): convert the quantity"
            : "by the piece, or doesn't exist: give the item that unit, or correct the line"
        throw Rejection(
            .invalidQuantity,
            "the line's unit is '\(Printable.shortened(row.trimmed(index)))', but \(sku) is counted \(remedy)"
        )
    }

    private func noun(_ measure: Measure) -> String {
        measure.decimals == 0 ? "a whole number" : "a number"
    }

    /// Parses a number of an item's smallest steps, or returns nil if the cell doesn't hold one.
    private func steps(
        _ row: TableRow,
        _ index: Int,
        _ name: String,
        _ measure: Measure,
        _ reason: Rejection.Reason
    ) throws(Rejection) -> Quantity? {
        var text = row.trimmed(index)
        func refusal(_ cause: String) -> Rejection {
            Rejection(reason, "\(name) '\(Printable.shortened(row.trimmed(index)))' \(cause)")
        }
        if measure.isMeasured, text.lowercased().hasSuffix(measure.unit) {
            text.removeLast(measure.unit.count)
            while text.last?.isWhitespace == true { text.removeLast() }
        }
        let sign = sign(row, index)
        let number: NumberText
        do throws(NumberText.ParseError) {
            number = try NumberText(text, sign)
        } catch {
            guard error != .notANumber else { return nil }
            throw refusal("\(error)")
        }
        guard number.mark.isEmpty else { return nil }
        guard measure.decimals > 0 else {
            guard number.hasFraction else { return number.quantity }
            let unit = measure.isMeasured ? "in whole \(measure.unit)" : "by the piece"
            throw refusal(
                "must be a whole number: the item is counted \(unit), and a fraction is never rounded"
            )
        }
        // A file that mixes `0,350` with `1.250` would otherwise book a thousand times too much.
        guard sign != decimalSign(contradicting: text) else {
            throw refusal(
                "could be a thousand times too much in a file with decimal \(sign)s: "
                    + "write it with a decimal \(sign), or without a thousands separator"
            )
        }
        do throws(Measure.ParseError) {
            return try measure.quantity(number.digits)
        } catch {
            throw refusal("\(error), and is never rounded")
        }
    }

    /// Returns the decimal separator with which a text's only separator would be one for thousands.
    private func decimalSign(contradicting text: String) -> DecimalSign? {
        let signs = text.utf8.compactMap(DecimalSign.init(_:))
        return signs.count == 1 ? signs[0].other : nil
    }
}
