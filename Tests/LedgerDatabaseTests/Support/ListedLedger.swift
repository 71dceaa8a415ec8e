import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// A random ledger, in SQLite and in memory, against which lists are compared.
struct ListedLedger {
    /// A way of reading a list, with the locations that it must cover.
    struct View {
        var request: PageRequest
        var limits: ListLimits

        func covers(_ location: LocationID) -> Bool {
            request.scope?.contains(location) ?? true && request.location ?? location == location
        }
    }

    /// Everything in the ledger, in the order of its keys.
    struct Contents: LedgerVisitor {
        var items: [ItemKey: Item] = [:]
        var locations: [LocationKey: Location] = [:]
        var levels: [LevelKey: StockLevel] = [:]
        var offers: [LevelKey: Offer] = [:]
        var reservations: [Reservation] = []
        var transfers: [Transfer] = []
        var conflicts: [StoreRecordKey: Conflict] = [:]
        var agents: [LocationID: StoreAgent] = [:]

        mutating func visit(_ item: Item, key: ItemKey) { items[key] = item }
        mutating func visit(_ location: Location, key: LocationKey) { locations[key] = location }
        mutating func visit(_ level: StockLevel, key: LevelKey) { levels[key] = level }
        mutating func visit(_ offer: Offer, key: LevelKey) { offers[key] = offer }
        mutating func visit(_ reservation: Reservation) { reservations.append(reservation) }
        mutating func visit(_ sale: Sale) {}
        mutating func visit(_ transfer: Transfer) { transfers.append(transfer) }
        mutating func visit(_ row: JournalRow) {}
        mutating func visit(_ header: LedgerHeader) {}
        mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
            if case .conflict(let conflict) = record { conflicts[key] = conflict }
            if case .agent(let agent) = record { agents[agent.location] = agent }
        }
    }

    let directory: TemporaryDirectory
    let reader: DatabaseReader
    let journal: [JournalRow]
    var contents = Contents()
    let views: [View]

    init(seed: UInt64) throws {
        directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.indexSegmentRows = 300
        limits.levelSweepChanges = 200...200
        var twin = try Twin(directory.database(limits: limits))
        var history = StoreHistory(seed: seed)
        for entry in history.opening() { try twin.apply(entry) }
        // The history sets a retention period at a later step, which would hide old documents from the visitor.
        for step in 0..<670 {
            try twin.apply(history.next(twin.memory))
            if step.isMultiple(of: 40) { try twin.settle() }
        }
        try twin.settle()
        reader = try twin.file.openReader()
        journal = twin.memory.journal
        twin.memory.visit(&contents)
        for (index, order) in contents.reservations.enumerated() {
            contents.reservations[index].isAtRisk = twin.memory.isAtRisk(order)
        }
        let places = history.base.locations
        let tight = ListLimits(scanned: 2, decoded: 3)
        views = [
            View(request: PageRequest(size: 500), limits: ListLimits()),
            View(request: PageRequest(size: 7), limits: tight),
            View(request: PageRequest(location: places[1], size: 3), limits: ListLimits()),
            View(
                request: PageRequest(
                    scope: [places[2], LocationID(unchecked: "planned"), places[0]],
                    size: 4
                ),
                limits: tight
            ),
            View(
                request: PageRequest(scope: [places[0]], location: places[1], size: 9),
                limits: tight
            ),
        ]
    }

    func all<Query: ListQuery>(_ query: Query, _ view: View) throws -> [Query.Row] {
        try reader.all(query, view.request, limits: view.limits)
    }

    /// Returns the levels that a view covers, sorted by key.
    func levels(_ levels: [LevelKey: StockLevel], _ view: View) -> [LevelList.Row] {
        levels.sorted { $0.key < $1.key }.compactMap { key, level in
            guard let item = contents.items[key.item],
                let location = contents.locations[key.location],
                view.covers(location.id)
            else { return nil }
            return LevelList.Row(
                item: ItemLabel(
                    sku: item.sku,
                    title: item.displayName,
                    isArchived: item.state == .archived
                ),
                site: Site(location: location, agent: contents.agents[location.id]),
                level: level
            )
        }
    }

    /// Replays the movements of the journal rows that are included.
    func pastLevels(where isIncluded: (JournalRow) -> Bool) -> [LevelKey: StockLevel] {
        let movements = journal.filter(isIncluded).flatMap(\.movements)
        return Dictionary(movements.map { ($0.key, $0.after) }) { $1 }
    }

    /// Returns the first and the last journal row that contain a document.
    func rows(of name: Document.Name) throws -> (first: JournalRow, last: JournalRow) {
        let rows = journal.filter { $0.carried?.name == name }
        return (try #require(rows.first), try #require(rows.last))
    }
}
