package import Foundation

/// Parses the HTTP headers that hold a time.
package enum HTTPTime {
    /// Parses a date such as `Fri, 31 Dec 2100 23:59:59 GMT`.
    package static func date(_ header: String) -> Date? {
        let format = DateFormatter()
        format.locale = Locale(identifier: "en_US_POSIX")
        format.dateFormat = "EEE, dd MMM yyyy HH:mm:ss zzz"
        return format.date(from: header)
    }

    /// Parses `Retry-After`, which has seconds or a date.
    package static func pause(_ header: String) -> Duration? {
        if let seconds = UInt32(header) { return .seconds(seconds) }
        return date(header).map { .seconds($0.timeIntervalSinceNow) }
    }
}
