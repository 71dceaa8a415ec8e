import Foundation

/// Numbers of cells as texts: exactly as far as workbooks keep them, and without exponents.
enum CellNumber {
    /// `text` is as the file has it, such as `7.891234567895E12`.
    static func text(_ text: String, _ format: CellFormat, from1904: Bool) -> String {
        guard let number = Double(text), number.isFinite else { return text }
        switch format {
        case .date: return date(number, from1904: from1904) ?? plain(number)
        case .padded(let digits):
            let plain = plain(number)
            guard plain.allSatisfy(\.isNumber), plain.count < digits else { return plain }
            return String(repeating: "0", count: digits - plain.count) + plain
        case .number: return plain(number)
        }
    }

    /// With 15 digits, which is what spreadsheets have: `0.1 + 0.2` is 0.3 there.
    private static func plain(_ number: Double) -> String {
        if number == number.rounded(), abs(number) < 1e15 { return String(Int64(number)) }
        guard
            let decimal = Decimal(
                string: String(format: "%.14e", number),
                locale: Locale(identifier: "en_US_POSIX")
            )
        else { return "\(number)" }
        return NSDecimalNumber(decimal: decimal).description(
            withLocale: Locale(identifier: "en_US_POSIX")
        )
    }

    /// `2026-12-18`, with its time where it has one; nil for what no calendar has.
    private static func date(_ number: Double, from1904: Bool) -> String? {
        guard number >= 0, number < 2_958_466 else { return nil }
        // In 1900 there was no 29 February, but spreadsheets count it.
        let days = from1904 ? number - 24_107 : number - 25_569
        let date = Date(timeIntervalSince1970: (days * 86_400).rounded())
        let text = date.formatted(
            Date.ISO8601FormatStyle(dateTimeSeparator: .space, timeZone: .gmt).year().month().day()
                .time(includingFractionalSeconds: false)
        )
        // A value below 1 is a time of day without a date.
        guard number >= 1 else { return String(text.suffix(8)) }
        return text.hasSuffix(" 00:00:00") ? String(text.prefix(10)) : text
    }
}
