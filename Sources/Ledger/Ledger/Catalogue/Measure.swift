/// The unit in which an item is sold, with the number of decimal places that its quantities have.
///
/// A quantity is an integer of the smallest step, as money is in minor units: with 3 places, 1250 is 1.250 kg. A price
/// is for one whole unit.
public struct Measure: Hashable, Sendable {
    /// One of ``units``, or an empty string for an item that is sold by the piece.
    public let unit: String
    /// The number of decimal places, from 0 to ``decimalsMax``.
    public let decimals: Int

    public static let piece = Measure(unit: "", decimals: 0)
    public static let decimalsMax = 4
    public static let units = [
        "kg", "g", "l", "ml", "m", "cm", "m2", "m3", "lb", "oz", "ft", "yd", "gal",
    ]

    /// Creates a measure; a number of places outside the allowed range is replaced by the nearest one inside it.
    public init(unit: String, decimals: Int) {
        self.unit = unit
        self.decimals = min(max(decimals, 0), Self.decimalsMax)
    }

    /// Whether the item is sold by weight, length, area or volume.
    public var isMeasured: Bool { !unit.isEmpty }

    /// The quantity of one whole unit.
    public var one: Quantity { (0..<decimals).reduce(1) { power, _ in power * 10 } }

    /// Returns the quantity of a number of whole units, or the nearest quantity if that overflows.
    public func steps(wholeUnits: Quantity) -> Quantity {
        Quantity(clamping: Int128(wholeUnits) * Int128(one))
    }

    /// Returns the whole units that a quantity has begun, for totals over different items: 1.250 kg counts as 2.
    package func unitsBegun(by quantity: Quantity) -> Quantity {
        quantity / one + (quantity % one > 0 ? 1 : 0)
    }
}

// MARK: - Names of units

extension Measure {
    private static let spellings: [String: [String]] = [
        "": [
            "", "piece", "pieces", "pc", "pcs", "each", "ea", "un", "und", "unid", "unit",
            "unidade", "unidad", "pç", "peça",
        ],
        "kg": ["kgs", "kilo", "kilogram", "quilo", "quilograma", "kilogramo"],
        "g": ["gr", "gram", "grama", "gramo"],
        "l": ["lt", "liter", "litre", "litro"],
        "m": ["mt", "meter", "metre", "metro"],
        "m2": ["m²"],
        "m3": ["m³"],
        "lb": ["lbs"],
    ]

    /// Returns the unit that a person or a file means by `name`: an empty string for pieces, or nil if it is unknown.
    public static func unit(named name: String) -> String? {
        let name = name.lowercased()
        return units.contains(name) ? name : spellings.first { $0.value.contains(name) }?.key
    }

    /// Returns the number of places that suits a unit, for people who choose none.
    public static func defaultDecimals(for unit: String) -> Int {
        switch unit {
        case "kg", "l", "m3", "lb", "gal": 3
        case "m", "m2", "ft", "yd": 2
        default: 0
        }
    }
}

// MARK: - Text

extension Measure {
    /// The reason why a text is not a quantity; its description completes a sentence that begins with a field's name.
    public struct ParseError: Error, Equatable, CustomStringConvertible {
        public let description: String
    }

    /// Parses a decimal number with an optional sign, and with a point or a comma before its fraction.
    ///
    /// Nothing is rounded: a digit other than 0 beyond ``decimals`` is an error.
    public func quantity(_ text: some StringProtocol) throws(ParseError) -> Quantity {
        var bytes = Array(text.utf8)[...]
        let isNegative = bytes.first == UInt8(ascii: "-")
        if isNegative || bytes.first == UInt8(ascii: "+") { bytes.removeFirst() }
        let whole = bytes.prefix { $0 != UInt8(ascii: ".") && $0 != UInt8(ascii: ",") }
        let fraction = bytes.dropFirst(whole.count + 1)
        let zero = UInt8(ascii: "0")
        let digits = whole + fraction
        guard !digits.isEmpty, digits.allSatisfy({ (zero...zero + 9).contains($0) }) else {
            let example =
                decimals == 0 ? "a whole number" : "a number such as \(self.text(one + one / 2))"
            throw ParseError(description: "must be \(example)")
        }
        guard fraction.dropFirst(decimals).allSatisfy({ $0 == zero }) else {
            let places = decimals == 1 ? "1 decimal place" : "\(decimals) decimal places"
            throw ParseError(
                description: decimals == 0
                    ? "must be a whole number" : "must have at most \(places)"
            )
        }
        let scaled = whole + (fraction + repeatElement(zero, count: decimals)).prefix(decimals)
        let number = (isNegative ? "-0" : "0") + String(decoding: scaled, as: UTF8.self)
        guard let quantity = Quantity(number) else { throw ParseError(description: "is too large") }
        return quantity
    }

    /// Formats a quantity with a point and all its decimal places, such as `1.250`.
    public func text(_ quantity: Quantity) -> String {
        guard decimals > 0 else { return String(quantity) }
        let (whole, rest) = quantity.magnitude.quotientAndRemainder(dividingBy: one.magnitude)
        // Adding one whole unit pads the fraction with zeros, behind a leading 1.
        return "\(quantity < 0 ? "-" : "")\(whole).\(String(one.magnitude + rest).dropFirst())"
    }

    /// Formats a quantity with its unit, such as `1.250 kg`; a number of pieces has no unit.
    public func label(_ quantity: Quantity) -> String {
        isMeasured ? "\(text(quantity)) \(unit)" : text(quantity)
    }
}

// MARK: - Money

extension Measure {
    /// Returns the total of a line in minor units, rounded once, with a half rounded away from zero.
    ///
    /// A total beyond 64 bits stops at the largest amount, which is too large; see ``LedgerLimits/totalMax``.
    public func total(of quantity: Quantity, at price: Int64) -> Int64 {
        Int64(clamping: exactTotal(of: quantity, at: price))
    }

    public func total(of quantity: Quantity, at price: Money) -> Money {
        Money(amount: total(of: quantity, at: price.amount), currency: price.currency)
    }

    /// Returns the quantity that a label with a total stands for, or nil unless the price is positive.
    public func quantity(costing total: Int64, at price: Int64) -> Quantity? {
        guard price > 0 else { return nil }
        return total.share(one, of: price, rounding: .nearest)
    }

    /// Returns the total of a line, which can exceed 64 bits.
    func exactTotal(of quantity: Quantity, at price: Int64) -> Int128 {
        Int128(price).share(Int128(quantity), of: Int128(one), rounding: .nearest)
    }
}

/// The measures of the items that are not sold by the piece.
public struct Measures: Equatable, Sendable {
    public private(set) var bySKU: [SKU: Measure]

    public init(_ bySKU: [SKU: Measure] = [:]) { self.bySKU = bySKU.filter(\.value.isMeasured) }

    public var isEmpty: Bool { bySKU.isEmpty }

    /// The item's measure, which is ``Measure/piece`` for any item that is not listed.
    public subscript(sku: SKU) -> Measure {
        get { bySKU.isEmpty ? .piece : bySKU[sku] ?? .piece }
        set {
            guard newValue.isMeasured || !bySKU.isEmpty else { return }
            bySKU[sku] = newValue.isMeasured ? newValue : nil
        }
    }
}

extension Item {
    /// The item's unit together with its decimal places.
    public var measure: Measure {
        get { Measure(unit: unit, decimals: Int(decimals)) }
        set { (unit, decimals) = (newValue.unit, Int32(newValue.decimals)) }
    }

    /// The percentage by which a hand-over may differ from an order; nobody cuts an exact weight, so 0 means 10 there.
    public var effectiveTolerance: Int32 {
        tolerance == 0 && ["kg", "g", "lb", "oz"].contains(unit) ? 10 : tolerance
    }

    /// Returns the most by which a hand-over may differ from an ordered quantity, rounded down.
    public func allowance(for ordered: Quantity) -> Quantity {
        unit.isEmpty ? 0 : ordered.share(Int64(effectiveTolerance), of: 100, rounding: .towardZero)
    }
}
