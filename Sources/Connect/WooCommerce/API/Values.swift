import Foundation
import ShopCore
import Shops

/// A decimal number, which WooCommerce writes as a JSON number or as text.
///
/// Empty text is zero.
struct Number: Decodable, Sendable {
    var value: Decimal

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = try (try? container.decode(String.self)) ?? "\(container.decode(Decimal.self))"
        // The limit keeps sums of amounts far from an overflow.
        guard text.isEmpty || Double(text).map({ abs($0) < 1e10 }) == true,
            let value = text.isEmpty ? 0 : Decimal(string: text)
        else { throw DecodingError.dataCorruptedError(in: container, debugDescription: "") }
        self.value = value
    }
}

extension Decimal {
    /// The number as a quantity.
    ///
    /// Every ``Number`` is small enough for that.
    var quantity: ShopQuantity { ShopQuantity(description) ?? .zero }

    func minorUnits(of currency: String) -> Int64 {
        ShopAmount.minorUnits(description, currency: currency) ?? 0
    }
}

/// A time as WooCommerce writes it, such as `2027-01-08T21:16:30`, which names no zone.
struct Timestamp: Decodable, Sendable {
    /// The seconds since 1970, if the time is in GMT.
    var seconds: Int

    init(seconds: Int) { self.seconds = seconds }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard let date = try? Date.ISO8601FormatStyle().parse(container.decode(String.self) + "Z")
        else { throw DecodingError.dataCorruptedError(in: container, debugDescription: "") }
        seconds = Int(date.timeIntervalSince1970)
    }

    /// The text for a filter.
    ///
    /// WordPress would convert a time that ends in `Z` to the shop's zone, also to compare it with GMT.
    var text: String {
        let date = Date(timeIntervalSince1970: Double(seconds))
        return String(Date.ISO8601FormatStyle().format(date).dropLast())
    }

    /// Whether the clocks of some zone skip this time when summer time begins.
    ///
    /// WordPress reads each filter's text as a time in the shop's zone, and moves one that doesn't exist there an hour on.
    var isSkippedSomewhere: Bool {
        TimeZone.knownTimeZoneIdentifiers.lazy.compactMap(TimeZone.init(identifier:)).contains {
            zone in
            func offset(at time: Int) -> Int {
                zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(time)))
            }
            let (before, after) = (offset(at: seconds - 86_400), offset(at: seconds + 86_400))
            return before < after && offset(at: seconds - before) == after
                && offset(at: seconds - after) == before
        }
    }
}

/// A row that may be unreadable but for its id, so that it doesn't spoil its page.
struct Checked<Value: Row>: Row {
    private struct Identified: Decodable { var id: Int }

    static var fields: String { Value.fields }
    let id: Int
    let result: Result<Value, any Error>

    init(from decoder: any Decoder) throws {
        id = try Identified(from: decoder).id
        result = Result { try Value(from: decoder) }
    }
}

extension Error {
    /// Names the member at which decoding failed, without quoting a value, which may be a customer's.
    var decodingCause: String {
        let path: [any CodingKey]
        switch self as? DecodingError {
        case .keyNotFound(let key, let context): path = context.codingPath + [key]
        case .typeMismatch(_, let context), .valueNotFound(_, let context),
            .dataCorrupted(let context):
            path = context.codingPath
        default: path = []
        }
        let names = path.filter { $0.intValue == nil }.map(\.stringValue)
        return names.isEmpty
            ? "it has another form" : "\(names.joined(separator: ".")) is missing or not valid"
    }
}

/// A reading position that the core keeps as text.
protocol TextPosition: Codable {}

extension TextPosition {
    init(text: String) throws(ShopFailure) {
        guard let position = try? JSONDecoder().decode(Self.self, from: Data(text.utf8)) else {
            throw .failed("the stored position is not WooCommerce's: give this shop a new name")
        }
        self = position
    }

    func text() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }
}
