import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import Ledger
import ProcessSupport

/// Parsers for the line arguments of transfers, counts, returns and orders.
extension Arguments {
    /// Parses `SKU=QUANTITY`.
    static func itemLine(_ text: String) throws -> TypedLine<ItemLine> {
        let form = "SKU=QUANTITY, such as TEA-250=3"
        let (name, numbers) = try named(text, form)
        guard numbers.count == 1 else { throw ValidationError(text, mustBe: form) }
        let sku: SKU = try identifier(name)
        return try TypedLine(sku) {
            ItemLine(sku: sku, quantity: try quantity(numbers[0], in: text, of: sku, $0, from: 1))
        }
    }

    /// Parses `SKU=OK[:REJECTED[:LOST]]`.
    static func arrivalLine(_ text: String) throws -> TypedLine<ArrivalLine> {
        let form = "SKU=OK:REJECTED:LOST, such as TEA-250=10 or TEA-250=8:1:1"
        let (name, texts) = try named(text, form)
        guard 1...3 ~= texts.count else { throw ValidationError(text, mustBe: form) }
        let sku: SKU = try identifier(name)
        return try TypedLine(sku) { measures in
            let numbers = try texts.map { try quantity($0, in: text, of: sku, measures, from: 0) }
            return ArrivalLine(
                sku: sku,
                ok: numbers[0],
                rejected: numbers.count > 1 ? numbers[1] : 0,
                lost: numbers.count > 2 ? numbers[2] : 0
            )
        }
    }

    /// Parses `SKU@LOCATION=COUNTED:BOOK[:VERSION]`.
    static func countLine(_ text: String) throws -> TypedLine<CountLine> {
        let form = "SKU@LOCATION=COUNTED:BOOK, such as TEA-250@store-7=12:14, or with :VERSION"
        let (name, numbers) = try named(text, form)
        guard let (sku, location) = try level(name), 2...3 ~= numbers.count else {
            throw ValidationError(text, mustBe: form)
        }
        let version = numbers.count > 2 ? UInt64(numbers[2]) : nil
        guard numbers.count < 3 || version != nil else { throw ValidationError(text, mustBe: form) }
        let max = LedgerLimits.bucketMax
        return try TypedLine(sku) {
            CountLine(
                sku: sku,
                location: location,
                counted: try quantity(numbers[0], in: text, of: sku, $0, from: 0, to: max),
                book: try quantity(numbers[1], in: text, of: sku, $0, from: -max, to: max),
                bookVersion: version
            )
        }
    }

    /// Parses `SKU@LOCATION=QUANTITY:UNIT-PRICE`.
    static func orderLine(_ text: String, currency: String) throws -> TypedLine<OrderLine> {
        let form = "SKU@LOCATION=QUANTITY:UNIT-PRICE, such as TEA-250@store-7=2:4.90"
        let (name, numbers) = try named(text, form)
        guard let (sku, location) = try level(name), numbers.count == 2 else {
            throw ValidationError(text, mustBe: form)
        }
        let price = try money(
            String(numbers[1]),
            currency,
            named: "'\(Printable.text(text))': the price"
        )
        return try TypedLine(sku) {
            let quantity = try quantity(numbers[0], in: text, of: sku, $0, from: 1)
            return OrderLine(sku: sku, location: location, quantity: quantity, price: price)
        }
    }

    /// Splits `NAME=AMOUNT`.
    static func namedAmount(
        _ text: String,
        form: String
    ) throws -> (name: Substring, amount: String) {
        guard let equals = text.lastIndex(of: "=") else {
            throw ValidationError(text, mustBe: form)
        }
        return (text[..<equals], String(text[text.index(after: equals)...]))
    }

    /// Parses a decimal amount; an error message starts with `name`.
    static func money(_ text: String, _ currency: String, named name: String) throws -> Money {
        do throws(Money.ParseError) {
            return try Money(TypedAmount.plain(text, in: currency), currency: currency)
        } catch {
            throw ValidationError("\(name) \(error)")
        }
    }

    private static func named(
        _ text: String,
        _ form: String
    ) throws -> (name: Substring, numbers: [Substring]) {
        guard let equals = text.lastIndex(of: "=") else {
            throw ValidationError(text, mustBe: form)
        }
        let numbers = text[text.index(after: equals)...]
            .split(separator: ":", omittingEmptySubsequences: false)
        return (text[..<equals], numbers)
    }

    private static func identifier<ID: ClientIdentifier>(_ text: Substring) throws -> ID {
        try identifier(String(text))
    }

    private static func quantity(
        _ digits: Substring,
        in text: String,
        of sku: SKU,
        _ measures: Measures,
        from min: Quantity,
        to max: Quantity = LedgerLimits.quantityMax
    ) throws -> Quantity {
        let name = "'\(Printable.text(text))': '\(Printable.text(String(digits)))'"
        return try TypedQuantity(digits).steps(of: sku, measures, in: min...max, named: name)
    }
}
