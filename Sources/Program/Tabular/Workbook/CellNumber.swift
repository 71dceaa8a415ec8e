import Foundation

/// Converts a workbook's numeric cells to text, without exponents and with the precision that spreadsheets keep.
enum CellNumber {
    /// Returns the text that a spreadsheet shows for a stored number such as `7.891234567895E12`, in the cell's format.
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

    /// Formats a number with 15 significant digits, as spreadsheets do, so that `0.1 + 0.2` gives 0.3.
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

    /// Formats a spreadsheet's day number as a date such as `2026-12-18`, with its time if it has one.
    ///
    /// Returns nil if it is out of range.
    private static func date(_ number: Double, from1904: Bool) -> String? {
        guard number >= 0, number < 2_958_466 else { return nil }
        // The offset for the 1900 system includes 29 February 1900, which spreadsheets wrongly count.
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
