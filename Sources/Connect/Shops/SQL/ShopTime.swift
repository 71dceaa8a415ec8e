import Foundation
import ODBC

/// A time in a shop's database, on that database's clock: a timestamp, or seconds, milliseconds or microseconds since 1970.
struct ShopTime: Sendable {
    /// The time as the database wrote it.
    let text: String
    let microseconds: Int64
    /// For a number, the microseconds in its unit.
    private let unit: Int64?

    private static let style = Date.ISO8601FormatStyle().year().month().day()
        .time(includingFractionalSeconds: false)

    init?(_ text: String) {
        self.text = text
        if let number = Int64(text) {
            guard number >= 0 else { return nil }
            let unit: Int64 =
                number < 100_000_000_000 ? 1_000_000 : number < 100_000_000_000_000 ? 1_000 : 1
            (self.unit, microseconds) = (unit, number * unit)
            return
        }
        guard text.count >= 19,
            let date = try? Self.style.parse("\(text.prefix(10))T\(text.prefix(19).suffix(8))"),
            (0..<1e11).contains(date.timeIntervalSince1970)
        else { return nil }
        let rest = text.dropFirst(19)
        let digits = rest.first == "." ? rest.dropFirst().prefix { ("0"..."9").contains($0) } : ""
        let fraction = Int64((digits + "000000").prefix(6)) ?? 0
        (unit, microseconds) = (nil, Int64(date.timeIntervalSince1970) * 1_000_000 + fraction)
    }

    var parameter: Parameter { unit.map { .integer(microseconds / $0) } ?? .text(text) }

    /// Returns a time at least this much earlier, in the same form, because SQLite compares times as text.
    func parameter(earlierBy duration: Duration) -> Parameter {
        let earlier = max(0, microseconds - Int64(min(duration / .microseconds(1), 1e17)))
        if let unit { return .integer(earlier / unit) }
        let date = Self.style.format(Date(timeIntervalSince1970: Double(earlier / 1_000_000)))
        return .text("\(date.prefix(10))\(text.prefix(11).suffix(1))\(date.suffix(8))")
    }
}
