import Foundation
package import Ledger
import LedgerAPI

/// A calendar day, as the number of days since 1970-01-01.
package typealias Day = Int64

/// Converts between the ledger's times and the days of one store's time zone.
struct StoreCalendar {
    /// The location's time zone, or else the ledger's; it is empty if neither has one, which means UTC.
    let zoneName: String
    private let zone: TimeZone

    init(of location: Location?, _ settings: LedgerSettings) {
        zoneName = TimeZones.name(of: location, settings)
        zone = TimeZones.zone(named: zoneName)
    }

    func day(of time: LogTime) -> Day { day(ofSecond: time.seconds) }

    /// Returns the second at which a day begins.
    ///
    /// It searches, because some zones skip or repeat midnight when daylight saving time changes.
    func start(of day: Day) -> Int64 {
        var (low, high) = ((day - 1) * Day.seconds, (day + 1) * Day.seconds)
        while low < high {
            let middle = low + (high - low) / 2
            if self.day(ofSecond: middle) < day { low = middle + 1 } else { high = middle }
        }
        return low
    }

    private func day(ofSecond second: Int64) -> Day {
        let offset = zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(second)))
        return (second + Int64(offset)) / Day.seconds
    }
}

extension Day {
    /// The length of a day without a change of daylight saving time.
    package static let seconds: Int64 = 86_400
}

extension LogTime {
    /// The whole seconds since 1970, the precision in which reports store times.
    package var seconds: Int64 { Int64(microseconds / 1_000_000) }

    package init(seconds: Int64) {
        self.init(microseconds: UInt64(clamping: seconds) * 1_000_000)
    }
}
