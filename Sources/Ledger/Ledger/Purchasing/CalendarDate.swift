/// A day of the Gregorian calendar from 1970 to 9999, without a time zone.
public struct CalendarDate: Hashable, Comparable, Sendable {
    /// The number of days since 1970-01-01.
    public let days: UInt32

    /// The last day of the year 9999.
    public static let latest = CalendarDate(days: .max)

    /// Creates the date that is `days` after 1970-01-01, or ``latest`` if that is earlier.
    public init(days: UInt32) { self.days = min(days, Self.firstDay(of: 10_000) - 1) }

    /// Creates the date of a time in UTC.
    public init(_ time: LogTime) { self.init(time, utcOffset: 0) }

    /// Creates the date of a time in a place that is `utcOffset` seconds ahead of UTC.
    package init(_ time: LogTime, utcOffset: Int32) {
        let seconds = Int64(time.microseconds / 1_000_000) + Int64(utcOffset)
        self.init(days: UInt32(clamping: seconds / 86_400))
    }

    public func adding(days more: UInt32) -> CalendarDate {
        CalendarDate(days: UInt32(clamping: UInt64(days) + UInt64(more)))
    }

    public static func < (left: Self, right: Self) -> Bool { left.days < right.days }

    private static func firstDay(of year: UInt32) -> UInt32 {
        func leapYears(through year: UInt32) -> UInt32 { year / 4 - year / 100 + year / 400 }
        return (year - 1970) * 365 + leapYears(through: year - 1) - leapYears(through: 1969)
    }

    private static func monthLengths(of year: UInt32) -> [UInt32] {
        let february = firstDay(of: year + 1) - firstDay(of: year) - 337
        return [31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
    }
}

/// Converts a date to and from the form `2027-01-31`.
extension CalendarDate: LosslessStringConvertible {
    public var description: String {
        var year = 1970 + days / 366
        while Self.firstDay(of: year + 1) <= days { year += 1 }
        var day = days - Self.firstDay(of: year)
        var month = 1
        for length in Self.monthLengths(of: year) {
            guard day >= length else { break }
            day -= length
            month += 1
        }
        return "\(year)-\(month < 10 ? "0" : "")\(month)-\(day < 9 ? "0" : "")\(day + 1)"
    }

    /// Parses a date, or returns nil unless it exists and is in exactly that form.
    public init?(_ description: String) {
        guard description.utf8.count == 10 else { return nil }
        let parts = description.split(separator: "-").compactMap { UInt32($0) }
        guard parts.count == 3, 1970...9999 ~= parts[0], 1...12 ~= parts[1], 1...31 ~= parts[2]
        else { return nil }
        let months = Self.monthLengths(of: parts[0]).prefix(Int(parts[1]) - 1)
        self.init(days: Self.firstDay(of: parts[0]) + months.reduce(0, +) + parts[2] - 1)
        guard self.description == description else { return nil }
    }
}
