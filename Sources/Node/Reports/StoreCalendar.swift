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

    func day(of time: LogTime) -> Day {
        let offset = zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(time.seconds)))
        return (time.seconds + Int64(offset)) / Day.seconds
    }

    /// Returns the second at which a day begins, which is later than midnight if the clocks skip midnight.
    func start(of day: Day) -> Int64 {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = zone
        let start = calendar.date(from: DateComponents(year: 1970, month: 1, day: 1 + Int(day)))
        return start.map { Int64($0.timeIntervalSince1970) } ?? day * Day.seconds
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
