import Foundation
import Ledger

/// A time as databases write it, to the second: `2027-01-31 18:45:00`, with or without an offset, or a number.
struct SourceTime: Equatable {
    /// What the clock showed, as the seconds since 1970 that it would be in UTC.
    let clock: Int64
    /// The seconds by which that clock was ahead of UTC, or nil if the time doesn't say.
    let offset: Int64?

    static let day: Int64 = 86_400
    private static let utc = calendar(in: .gmt)

    init(clock: Int64, offset: Int64? = nil) { (self.clock, self.offset) = (clock, offset) }

    /// Reads a time, or a number of days, seconds, milli-, micro- or nanoseconds since 1970, which its size tells apart.
    init?(_ text: String, numbersAreLocal: Bool) {
        guard let number = Double(text) else {
            self.init(text)
            return
        }
        if (0..<100_000).contains(number) {
            self.init(clock: Int64(number) * Self.day)
            return
        }
        // Only the years from 2001 to 2096 are accepted, which refuses numbers such as 20270131 and 20270131184500.
        let readings = [1, 1e3, 1e6, 1e9].map { number / $0 }
        guard let seconds = readings.first(where: (1e9..<4e9).contains) else { return nil }
        self.init(clock: Int64(seconds), offset: numbersAreLocal ? nil : 0)
    }

    /// Reads a date with an optional time of day and offset.
    init?(_ text: String) {
        var rest = Array(text.utf8)[...]
        func skip(_ marks: String) -> Bool {
            guard let first = rest.first, marks.utf8.contains(first) else { return false }
            rest.removeFirst()
            return true
        }
        func number(_ length: Int = 2) -> Int? {
            let digits = rest.prefix(length)
            guard digits.count == length, digits.allSatisfy({ (0x30...0x39).contains($0) })
            else { return nil }
            rest.removeFirst(length)
            return digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
        }
        guard let year = number(4), skip("-"), let month = number(), skip("-"), let day = number(),
            year >= 1970, (1...12).contains(month),
            let date = Self.utc.date(from: DateComponents(year: year, month: month, day: day)),
            Self.utc.component(.day, from: date) == day
        else { return nil }
        var clock = Int(date.timeIntervalSince1970)
        var offset: Int64?
        if skip(" T") {
            guard let hour = number(), skip(":"), let minute = number(),
                let second = skip(":") ? number() : 0, hour < 24, minute < 60, second <= 60
            else { return nil }
            clock += hour * 3_600 + minute * 60 + second
            if skip(".") { while number(1) != nil {} }
            _ = skip(" ")
            let sign = rest.first == UInt8(ascii: "-") ? -1 : 1
            if skip("+-") {
                guard let hours = number(), let minutes = skip(":") ? number() : number() ?? 0,
                    hours < 24, minutes < 60
                else { return nil }
                offset = Int64(sign * (hours * 3_600 + minutes * 60))
            } else if skip("Z") {
                offset = 0
            }
        }
        guard rest.isEmpty else { return nil }
        self.init(clock: Int64(clock), offset: offset)
    }

    /// Creates the time that a clock in the zone shows at a date.
    init(_ date: Date, in zone: TimeZone) {
        let offset = Int64(zone.secondsFromGMT(for: date))
        self.init(clock: Int64(date.timeIntervalSince1970) + offset, offset: offset)
    }

    /// The clock's time as SQL writes it.
    var text: String {
        let style = Date.ISO8601FormatStyle(dateTimeSeparator: .space)
        return clockDate.formatted(
            style.year().month().day().time(includingFractionalSeconds: false)
        )
    }

    /// Returns the moment that the time stands for, where `zone` applies unless it has an offset.
    func instant(in zone: TimeZone) -> LogTime {
        var seconds = clock - (offset ?? 0)
        if offset == nil, zone != .gmt {
            let parts = Self.utc.dateComponents(
                [.year, .month, .day, .hour, .minute, .second],
                from: clockDate
            )
            if let date = Self.calendar(in: zone).date(from: parts) {
                seconds = Int64(date.timeIntervalSince1970)
            }
        }
        return LogTime(microseconds: UInt64(clamping: seconds) * 1_000_000)
    }

    private var clockDate: Date { Date(timeIntervalSince1970: Double(clock)) }

    private static func calendar(in zone: TimeZone) -> Calendar {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = zone
        return calendar
    }
}
