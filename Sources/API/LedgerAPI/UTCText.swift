import Foundation
public import Ledger

/// Converts between seconds since 1970 and their text in UTC, with the C library's calendar.
package enum UTCText: String {
    /// A form like `2027-01-31`.
    case date = "%F"
    /// A form like `2027-01-31T18:00:00`.
    case dateAndTime = "%FT%T"

    package func text(of seconds: Int) -> String {
        var (seconds, parts) = (seconds, tm())
        gmtime_r(&seconds, &parts)
        return withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 32) { bytes in
            let count = strftime(bytes.baseAddress, bytes.count, rawValue, &parts)
            return String(decoding: UnsafeBufferPointer(rebasing: bytes[..<count]), as: UTF8.self)
        }
    }

    /// Parses a time, or returns nil unless it exists and is in exactly this form.
    package func seconds(of text: String) -> Int? {
        let fields = text.utf8.prefix(19).split { !(0x30...0x39).contains($0) }
        var numbers = fields.lazy.map { Int32(UInt16(Substring($0)) ?? 0) }.makeIterator()
        func next() -> Int32 { numbers.next() ?? 0 }
        var parts = tm()
        (parts.tm_year, parts.tm_mon, parts.tm_mday) = (next() - 1900, next() - 1, next())
        (parts.tm_hour, parts.tm_min, parts.tm_sec) = (next(), next(), next())
        let seconds = timegm(&parts)
        // `timegm` turns 30 February into a day of March, so an invalid time doesn't survive the round trip.
        return self.text(of: seconds) == text ? seconds : nil
    }
}

/// Converts a date to and from the form `2027-01-31`.
extension CalendarDate: LosslessStringConvertible {
    public var description: String { UTCText.date.text(of: Int(days) * 86_400) }

    /// Parses a date, or returns nil unless it exists and is in exactly that form.
    public init?(_ description: String) {
        guard description.utf8.count == 10, let seconds = UTCText.date.seconds(of: description),
            seconds >= 0
        else { return nil }
        self.init(days: UInt32(seconds / 86_400))
    }
}
