import ArgumentParser
import CLIOutput
import Foundation
package import Ledger
import ProcessSupport

/// A time that the user has typed, with a note on how it was interpreted.
package struct TimeArgument: Equatable, Sendable {
    package let time: LogTime
    /// A note that says how the time was interpreted, if the text named no time zone.
    package let note: String?
    private let text: String

    private static let form =
        "a time such as 2026-11-25T18:00:00Z, 2026-11-25 18:00 or 2026-11-25"

    /// Parses a date such as `2026-11-25`, with an optional time and an optional offset.
    ///
    /// The time follows a T or a space, as `18:00`, `18:00:30` or `18:00:30.5`. The offset is `Z` or like `+01:00`.
    ///
    /// Without an offset, the time is in `zone`. A date alone means the first moment of that day. If a time occurs
    /// twice because the clocks go back, the earlier one is used. A time that the clocks skip is refused.
    init(_ text: String, zone: TimeZone, of owner: String = "this machine") throws {
        self.text = text
        let pattern =
            #/
            (\d{4}) - (\d{2}) - (\d{2})
            (?: [Tt\x20] (\d{2}) : (\d{2}) (?: : (\d{2}) (?: [.,] (\d{1,6}) )? )?
                \x20? ( [Zz] | [+\-] \d{2} :? \d{2} )? )?
            /#
        guard let match = text.wholeMatch(of: pattern) else {
            throw ValidationError("'\(Printable.shortened(text))' must be \(Self.form)")
        }
        let (_, year, month, day, hour, minute, second, fraction, offset) = match.output
        let parts =
            [year, month, day].map { Int($0) } + [hour, minute, second].map { Int($0 ?? "0") }
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        let zone = try offset.map { try Self.zone(String($0), of: text) } ?? zone
        let missing = "'\(Printable.text(text))': there is no such time"
        // An invalid date, such as 30 February, doesn't survive the round trip through `Calendar`.
        guard let date = calendar.date(from: Self.components(parts)),
            Self.parts(of: date, calendar) == parts
        else { throw ValidationError(missing) }
        let clock = WallClock(seconds: Int(date.timeIntervalSince1970), zone: zone)
        calendar.timeZone = zone
        // If the clocks skip midnight, `Calendar` gives the next moment, which must still be on that day.
        let start = calendar.date(from: Self.components(parts)).flatMap {
            Self.parts(of: $0, calendar)[..<3] == parts[..<3] ? Int($0.timeIntervalSince1970) : nil
        }
        let moments = hour == nil ? [start].compactMap(\.self) : clock.moments
        guard let first = moments.first else {
            throw ValidationError(
                missing + " in \(owner)'s time zone (\(zone.identifier)), because the clocks "
                    + "skip it; choose another time, or add an offset such as Z or +01:00"
            )
        }
        guard first >= 0 else { throw ValidationError(missing + "; the earliest is in 1970") }
        let micros = fraction.map { String($0).padding(toLength: 6, withPad: "0", startingAt: 0) }
        time = LogTime(
            microseconds: UInt64(first) * 1_000_000 + (micros.flatMap { UInt64($0) } ?? 0)
        )
        let repeated = moments.dropFirst().map {
            " That time occurs twice, because the clocks go back; for the later one, add "
                + "\(clock.offsetText(at: $0))."
        }
        note =
            offset == nil
            ? "\(text) was read as \(time.text), using \(owner)'s time zone (\(zone.identifier))."
                + repeated.joined() : nil
    }

    /// Reads the text again in the time zone of `owner`, such as a store.
    package func inZone(named name: String, of owner: String) throws -> TimeArgument {
        guard let zone = TimeZone(identifier: name) else { return self }
        return try TimeArgument(text, zone: zone, of: owner)
    }

    /// Parses a time in the zone that the text names, or else in this machine's zone.
    package static func parsed(_ text: String) throws -> TimeArgument {
        try TimeArgument(text, zone: .autoupdatingCurrent)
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

/// A local date and time in a time zone, which may occur once, twice or never because of daylight saving.
///
/// A moment is a number of seconds since 1970.
private struct WallClock {
    /// The local date and time as seconds since 1970, as if the zone were UTC.
    var seconds: Int
    var zone: TimeZone

    private static let day = 86_400

    /// The moments at which the clocks show this time, earliest first.
    var moments: [Int] { candidates.filter { shown(at: $0) == seconds } }

    /// The zone's offset at a moment, such as `+01:00`.
    func offsetText(at moment: Int) -> String {
        let minutes = (shown(at: moment) - moment) / 60
        return (minutes < 0 ? "-" : "+")
            + String(format: "%02d:%02d", abs(minutes) / 60, abs(minutes) % 60)
    }

    /// The moments that this local time would mean under the zone's offsets of the day before and the day after.
    private var candidates: [Int] {
        let around = [seconds - Self.day, seconds + Self.day]
        return Set(around.map { seconds - (shown(at: $0) - $0) }).sorted()
    }

    private func shown(at moment: Int) -> Int {
        moment + zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(moment)))
    }
}
