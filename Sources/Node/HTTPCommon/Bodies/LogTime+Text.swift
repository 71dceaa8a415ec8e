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
    package var rfc3339: String {
        let (seconds, micros) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)
        let fraction = "." + String(1_000_000 + micros).dropFirst() + "Z"
        return UTCText.dateAndTime.text(of: Int(seconds)) + fraction
    }
}
