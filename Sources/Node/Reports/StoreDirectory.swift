import Ledger
import LedgerDatabase
import SQLiteSupport

/// All locations with their calendars, as of one moment.
struct StoreDirectory {
    struct Store {
        let key: LocationKey
        let location: Location
        let calendar: StoreCalendar
    }

    /// The locations, sorted by id.
    let stores: [Store]
    private let settings: LedgerSettings
    private var calendars: [LocationKey: StoreCalendar] = [:]

    init(_ ledger: DatabaseReader) throws(DatabaseError) {
        let (locations, settings) = try ledger.snapshot { (ledger) throws(DatabaseError) in
            (try ledger.locations(), try ledger.settings())
        }
        let all = locations.map {
            Store(key: $0.key, location: $0.location, calendar: .init(of: $0.location, settings))
        }
        self.settings = settings
        stores = all.sorted { $0.location.id < $1.location.id }
        for store in all { calendars[store.key] = store.calendar }
        calendars[.unnamed] = StoreCalendar(
            of: settings.timeZone.isEmpty ? all.first?.location : nil,
            settings
        )
    }

    /// Returns a location's calendar; requests that name no location use the ledger's, or else the oldest location's.
    func calendar(_ key: LocationKey) -> StoreCalendar? { calendars[key] }

    /// Returns the calendar of a location that may have been created since the directory was read.
    func calendar(
        _ key: LocationKey,
        _ ledger: DatabaseReader
    ) throws(DatabaseError) -> StoreCalendar {
        if let known = calendars[key] { return known }
        return StoreCalendar(of: try ledger.location(key), settings)
    }
}

extension LocationKey {
    /// Stands for the location of a request that left the choice to the ledger.
    static let unnamed = LocationKey(0)
}

extension ItemKey {
    /// Stands for the sum over all items.
    static let all = ItemKey(0)
}
