import Foundation
import LedgerAPI
import LedgerQueries

extension LatePurchaseOrderList {
    /// The list by this machine's database of time zones.
    static let now = Self { location, settings in
        Int32(TimeZones.zone(named: TimeZones.name(of: location, settings)).secondsFromGMT())
    }
}
