/// The net content that a GS1 code states, such as 1.250 kg.
package struct NetAmount: Equatable, Sendable {
    package enum Unit: String, Sendable {
        case kilogram = "kg"
        case metre = "m"
        case squareMetre = "m2"
        case litre = "l"
        case pound = "lb"
    }

    /// The digits without their decimal point.
    package let value: Int64
    package let decimals: Int
    package let unit: Unit

    /// Reads a field such as `3103001250`, whose fourth digit is the number of decimal places.
    init?(field: ASCII) {
        let units: [String: Unit] = [
            "310": .kilogram, "311": .metre, "314": .squareMetre, "315": .litre, "320": .pound,
        ]
        guard field.count == 10, let unit = units[field.prefix(3).text],
            let decimals = field.dropFirst(3).prefix(1).number, decimals <= 5,
            let value = field.suffix(6).number
        else { return nil }
        (self.value, self.decimals, self.unit) = (value, Int(decimals), unit)
    }
}
