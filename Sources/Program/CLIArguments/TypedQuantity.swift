import ArgumentParser
package import Ledger
import ProcessSupport

/// A quantity as the user typed it, whose value depends on the item: `2` is 2,000 steps of an item sold by the kilo.
package struct TypedQuantity: ExpressibleByArgument, Sendable {
    let text: String

    /// The end of the message about a fraction of a piece.
    static let byThePiece = "by the piece"

    package init(_ text: some StringProtocol) { self.text = String(text) }

    package init(argument: String) { text = argument }

    /// Returns the quantity in the item's smallest steps; an error message starts with `name`.
    package func steps(
        of sku: SKU,
        _ measures: Measures,
        in range: ClosedRange<Quantity> = 1...LedgerLimits.quantityMax,
        named name: String = "the quantity"
    ) throws -> Quantity {
        let measure = measures[sku]
        let steps = steps(in: measure)
        if let steps, range.contains(steps) { return steps }
        let bounds = "\(measure.label(range.lowerBound)) to \(measure.label(range.upperBound))"
        guard steps == nil, let point = text.lastIndex(where: { $0 == "." || $0 == "," }) else {
            throw ValidationError("\(name) must be \(bounds)")
        }
        guard text[point...].count - 1 <= Measure.decimalsMax else {
            let most = measure.isMeasured ? measure.decimals : Measure.decimalsMax
            throw ValidationError("\(name) can't have more than \(most) decimal places")
        }
        let unit = measure.isMeasured ? "in whole \(measure.unit)" : Self.byThePiece
        throw ValidationError(
            measure.decimals == 0
                ? "\(name) must be a whole number for an item that is counted \(unit)"
                : "\(name) must be \(bounds), with at most \(measure.decimals) decimal places"
        )
    }

    private func steps(in measure: Measure) -> Quantity? {
        // Without decimals, `1.000` is more likely a thousand than one, so it is refused.
        guard measure.decimals > 0 else { return Quantity(text) }
        return try? measure.quantity(text)
    }
}

/// A line argument whose form has been checked, and whose quantities are converted once its item's measure is known.
package struct TypedLine<Line>: ItemArgument, Sendable {
    package let sku: SKU
    private let convert: @Sendable (Measures) throws -> Line

    /// Throws at once if the line would be wrong for every measure.
    package init(_ sku: SKU, convert: @escaping @Sendable (Measures) throws -> Line) throws {
        self.sku = sku
        self.convert = convert
        let fitsSomeMeasure = (1...Measure.decimalsMax).contains { decimals in
            (try? convert(Measures([sku: Measure(unit: "kg", decimals: decimals)]))) != nil
        }
        guard !fitsSomeMeasure else { return }
        do {
            _ = try convert(Measures())
        } catch let error as ValidationError where error.message.hasSuffix(TypedQuantity.byThePiece)
        {
            // The item may be a measured one, so the message waits until its unit is known.
        }
    }

    package func resolved(_ measures: Measures) throws -> Line { try convert(measures) }
}

/// An argument that names an item.
package protocol ItemArgument {
    var sku: SKU { get }
}

extension Array where Element: ItemArgument {
    package var skus: [SKU] { map(\.sku) }
}

extension Array {
    package func resolved<Line>(_ measures: Measures) throws -> [Line]
    where Element == TypedLine<Line> {
        try map { try $0.resolved(measures) }
    }
}

extension Arguments {
    /// Parses `SKU@LOCATION=QUANTITY`.
    package static func line(_ text: String) throws -> TypedLine<StockLine> {
        try line(text, isSigned: false)
    }

    /// Parses `SKU@LOCATION=DIFFERENCE`, in which the difference may be negative.
    package static func signedLine(_ text: String) throws -> TypedLine<StockLine> {
        try line(text, isSigned: true)
    }

    private static func line(_ text: String, isSigned: Bool) throws -> TypedLine<StockLine> {
        let shown = "'\(Printable.text(text))'"
        guard let equals = text.lastIndex(of: "="), let level = try level(text[..<equals]) else {
            let example = isSigned ? "TEA-250@store-7=-3" : "TEA-250@store-7=3"
            throw ValidationError("\(shown) must be SKU@LOCATION=QUANTITY, such as \(example)")
        }
        let typed = TypedQuantity(text[text.index(after: equals)...])
        let max = LedgerLimits.quantityMax
        return try TypedLine(level.sku) { measures in
            let name = "\(shown): the quantity"
            let range = (isSigned ? -max : 1)...max
            let quantity = try typed.steps(of: level.sku, measures, in: range, named: name)
            guard quantity != 0 else { throw ValidationError("\(name) must not be 0") }
            return StockLine(sku: level.sku, location: level.location, quantity: quantity)
        }
    }
}
