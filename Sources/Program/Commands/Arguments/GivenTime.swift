import ArgumentParser
import Foundation
import Ledger

/// A time that somebody typed, and how it was understood.
struct GivenTime: Equatable, Sendable {
    let time: LogTime
    /// How it was understood, where the text left that open: no zone was said.
    let note: String?

    private static let form =
        "a time such as 2026-11-25T18:00:00Z, 2026-11-25 18:00 or 2026-11-25"

    /// Reads `2026-11-25`, with or without `18:00`, `18:00:30` or `18:00:30.5` behind a T or a space, and
    /// with or without `Z` or `+01:00` behind that.
    ///
    /// Where the text names no zone, `zone` counts.
    init(_ text: String, zone: TimeZone) throws {
        let pattern =
            #/
            (\d{4}) - (\d{2}) - (\d{2})
            (?: [Tt\x20] (\d{2}) : (\d{2}) (?: : (\d{2}) (?: [.,] (\d{1,6}) )? )?
                \x20? ( [Zz] | [+\-] \d{2} :? \d{2} )? )?
            /#
        guard let match = text.wholeMatch(of: pattern) else {
            throw ValidationError("'\(Printable.text(text))' must be \(Self.form)")
        }
        let (_, year, month, day, hour, minute, second, fraction, offset) = match.output
        let parts =
            [year, month, day].map { Int($0) } + [hour, minute, second].map { Int($0 ?? "0") }
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = try offset.map { try Self.zone(String($0), of: text) } ?? zone
        // What doesn't come back as it was isn't on the calendar, or is skipped when clocks go forward.
        guard let date = calendar.date(from: Self.components(parts)),
            date.timeIntervalSince1970 >= 0, Self.parts(of: date, calendar) == parts
        else {
            throw ValidationError(
                "'\(Printable.text(text))': there is no such time"
                    + (offset == nil ? " in this machine's time zone (\(zone.identifier))" : "")
            )
        }
        let micros = fraction.map { String($0).padding(toLength: 6, withPad: "0", startingAt: 0) }
        time = LogTime(
            microseconds: UInt64(date.timeIntervalSince1970) * 1_000_000
                + (micros.flatMap { UInt64($0) } ?? 0)
        )
        note =
            offset == nil
            ? "\(text) is \(time.text), by this machine's time zone (\(zone.identifier))." : nil
    }

    /// Reads a time of this machine's zone, or of the one that it names.
    static func parsed(_ text: String) throws -> GivenTime {
        try GivenTime(text, zone: .autoupdatingCurrent)
    }

    private static func components(_ parts: [Int?]) -> DateComponents {
        DateComponents(
            year: parts[0],
            month: parts[1],
            day: parts[2],
            hour: parts[3],
            minute: parts[4],
            second: parts[5]
        )
    }

    private static func parts(of date: Date, _ calendar: Calendar) -> [Int?] {
        let parts = calendar.dateComponents(
            [.year, .month, .day, .hour, .minute, .second],
            from: date
        )
        return [parts.year, parts.month, parts.day, parts.hour, parts.minute, parts.second]
    }

    private static func zone(_ offset: String, of text: String) throws -> TimeZone {
        let digits = offset.filter(\.isNumber)
        guard let number = Int(digits.isEmpty ? "0" : digits), number / 100 < 24, number % 100 < 60,
            let zone = TimeZone(
                secondsFromGMT: (offset.hasPrefix("-") ? -60 : 60)
                    * (number / 100 * 60 + number % 100)
            )
        else { throw ValidationError("'\(Printable.text(text))': there is no such time zone") }
        return zone
    }
}

extension LogTime {
    /// What this machine's clock says.
    static var now: LogTime {
        LogTime(microseconds: UInt64(max(0, Date().timeIntervalSince1970) * 1_000_000))
    }
}
