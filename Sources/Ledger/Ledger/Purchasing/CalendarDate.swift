/// A day of the Gregorian calendar from 1970 to 9999, without a time zone.
///
/// Its text form is in `LedgerAPI`, because it needs the C library's calendar.
public struct CalendarDate: Hashable, Comparable, Sendable {
    /// The number of days since 1970-01-01.
    public let days: UInt32

    /// The last day of the year 9999.
    public static let latest = CalendarDate(days: .max)

    /// Creates the date that is `days` after 1970-01-01, or ``latest`` if that is earlier.
    public init(days: UInt32) { self.days = min(days, 2_932_896) }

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
}
