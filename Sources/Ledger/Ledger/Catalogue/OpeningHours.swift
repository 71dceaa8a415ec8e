/// A location's weekly opening hours, written in a subset of OpenStreetMap's notation.
///
/// ```
/// hours  = rule { ";" rule }                       Mo-Fr 09:00-13:00,14:00-19:00; Sa 10:00-14:00
/// rule   = "24/7" | [ days " " ] times | days " off"
/// days   = day [ "-" day ] { "," day [ "-" day ] }
/// times  = HH:MM "-" HH:MM { "," HH:MM "-" HH:MM }
/// ```
/// A later rule replaces earlier ones on its days. One space may follow a semicolon or a comma.
public struct OpeningHours: Equatable, Sendable {
    /// The open periods of each day from Monday to Sunday, in minutes since that day's local midnight.
    ///
    /// A period that ends on the next day has an upper bound above 1,440.
    public private(set) var days = [[Range<Int>]](repeating: [], count: 7)

    private typealias Text = ArraySlice<UInt8>
    private static let dayNames = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"]
    private static let minutesPerDay = 1_440

    /// Parses the hours, or returns nil if they are outside the notation above.
    public init?(_ text: String) {
        for rule in Self.split(Array(text.utf8)[...], at: ";") {
            // No day's name has a digit, so the times start at the first one.
            let isOff = rule.suffix(3).elementsEqual("off".utf8)
            guard let start = isOff ? rule.endIndex - 3 : rule.firstIndex(where: \.isDigit) else {
                return nil
            }
            let (head, tail) = (rule[..<start], rule[start...])
            guard head.isEmpty || head.last == UInt8(ascii: " "),
                let named = head.isEmpty ? Array(0..<7) : Self.days(head.dropLast()),
                let periods = Self.periods(tail, hasDays: !head.isEmpty)
            else { return nil }
            for day in named { days[day] = periods }
        }
    }

    private static func split(_ text: Text, at separator: Unicode.Scalar) -> [Text] {
        text.split(separator: UInt8(ascii: separator), omittingEmptySubsequences: false)
            .enumerated().map { index, part in
                index > 0 && separator != "-" ? part.dropping(" ") : part
            }
    }

    private static func days(_ text: Text) -> [Int]? {
        var days: [Int] = []
        for span in split(text, at: ",") {
            let names = split(span, at: "-")
            let ends = names.compactMap { name in
                dayNames.firstIndex { name.elementsEqual($0.utf8) }
            }
            guard names.count <= 2, ends.count == names.count else { return nil }
            // A span such as Sa-Mo continues into the next week.
            days += (0...(ends[ends.count - 1] - ends[0] + 7) % 7).map { (ends[0] + $0) % 7 }
        }
        return days
    }

    private static func periods(_ text: Text, hasDays: Bool) -> [Range<Int>]? {
        if text.elementsEqual("off".utf8) { return hasDays ? [] : nil }
        if text.elementsEqual("24/7".utf8) { return hasDays ? nil : [0..<minutesPerDay] }
        var periods: [Range<Int>] = []
        for span in split(text, at: ",") {
            let ends = split(span, at: "-")
            guard ends.count == 2, let start = minute(ends[0]), let end = minute(ends[1]),
                start < minutesPerDay, start >= periods.last?.upperBound ?? 0
            else { return nil }
            periods.append(start..<(end > start ? end : end + minutesPerDay))
        }
        return periods
    }

    private static func minute(_ text: Text) -> Int? {
        guard text.count == 5, text.dropFirst(2).first == UInt8(ascii: ":"),
            let hour = text.prefix(2).decimal(digits: 2...2),
            let minute = text.suffix(2).decimal(digits: 2...2),
            minute < 60, hour * 60 + minute <= minutesPerDay
        else { return nil }
        return hour * 60 + minute
    }
}
