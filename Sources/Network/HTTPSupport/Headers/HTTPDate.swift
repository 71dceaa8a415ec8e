import Glibc

/// Formats the `Date` header (RFC 9110, 5.6.7), and caches it for the current second.
struct HTTPDate {
    private var second = -1
    private var cached = ""

    /// Returns the header value for the system clock's current time, on which no decision depends.
    mutating func now() -> String {
        let current = time(nil)
        if current != second {
            second = current
            cached = Self.text(secondsSince1970: current)
        }
        return cached
    }

    /// Formats a time like `Sun, 06 Nov 1994 08:49:37 GMT`; the names are English, because no program sets `LC_TIME`.
    static func text(secondsSince1970 seconds: Int) -> String {
        var (seconds, parts) = (seconds, tm())
        gmtime_r(&seconds, &parts)
        return String(unsafeUninitializedCapacity: 32) {
            strftime($0.baseAddress, $0.count, "%a, %d %b %Y %T GMT", &parts)
        }
    }
}
