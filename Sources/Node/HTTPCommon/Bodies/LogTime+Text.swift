import Glibc
import Ledger
import LedgerAPI

/// Converts log times to and from RFC 3339 with microsecond precision.
extension LogTime {
    /// Parses a time like `2026-11-25T18:00:00Z`, in UTC or with an offset, with up to six fractional digits.
    package init?(rfc3339 text: String) {
        let form = /(.{19})(?:\.(\d{1,6}))?(?:Z|([+-])([01]\d|2[0-3]):([0-5]\d))/
        guard let (_, clock, fraction, sign, hours, minutes) = text.wholeMatch(of: form)?.output,
            let local = UTCText.dateAndTime.seconds(of: String(clock)),
            let micros = Int(((fraction ?? "") + "000000").prefix(6)),
            let hours = Int(hours ?? "0"), let minutes = Int(minutes ?? "0")
        else { return nil }
        let seconds = local - (sign == "-" ? -60 : 60) * (hours * 60 + minutes)
        guard seconds >= 0 else { return nil }
        self.init(microseconds: UInt64(seconds * 1_000_000 + micros))
    }

    /// The time in UTC with six fractional digits; log times never exceed the year 9999.
    ///
    /// It fills in the digits itself, because each item of a page has a time, and `strftime` takes longer than the rest.
    package var rfc3339: String {
        var (seconds, parts) = (Int(microseconds / 1_000_000), tm())
        gmtime_r(&seconds, &parts)
        return String(unsafeUninitializedCapacity: 27) { text in
            func fill(_ digits: Range<Int>, with value: Int32, then sign: Unicode.Scalar) {
                var rest = value
                for index in digits.reversed() {
                    text[index] = UInt8(ascii: "0") + UInt8(rest % 10)
                    rest /= 10
                }
                text[digits.upperBound] = UInt8(ascii: sign)
            }
            fill(0..<4, with: parts.tm_year + 1900, then: "-")
            fill(5..<7, with: parts.tm_mon + 1, then: "-")
            fill(8..<10, with: parts.tm_mday, then: "T")
            fill(11..<13, with: parts.tm_hour, then: ":")
            fill(14..<16, with: parts.tm_min, then: ":")
            fill(17..<19, with: parts.tm_sec, then: ".")
            fill(20..<26, with: Int32(microseconds % 1_000_000), then: "Z")
            return 27
        }
    }
}
