package import AgentCore
package import Ledger

extension MirrorPage {
    /// Builds a page of at most `size` rows of a location's table from an in-memory ledger.
    ///
    /// As on a node, the token names the last row, so that a row which leaves the table doesn't shift the later pages.
    package init(
        _ table: MirrorTable,
        _ token: String?,
        rows size: Int,
        of location: LocationID,
        in state: InMemoryLedgerState
    ) {
        var tables = LocationTables(location: location)
        state.visitTables(&tables)
        var nextToken: String?
        func cut<Row>(_ rows: [Row], by name: (Row) -> String) -> [Row] {
            let rest = rows.filter { name($0) > token ?? "" }.sorted { name($0) < name($1) }
            if rest.count > size { nextToken = name(rest[size - 1]) }
            return Array(rest.prefix(size))
        }
        let rows: Rows =
            switch table {
            case .items: .items(cut(tables.items, by: \.firstSKU.text))
            case .offers: .offers(cut(tables.offers, by: \.sku.text))
            case .levels: .levels(cut(tables.levels, by: \.sku.text))
            case .allotments: .allotments(cut(tables.allotments, by: \.sku.text))
            case .reservations: .reservations(cut(tables.reservations, by: \.id.text))
            case .transfers: .transfers(cut(tables.transfers, by: \.id.text))
            case .purchaseOrders: .purchaseOrders(cut(tables.purchaseOrders, by: \.id.description))
            }
        self.init(position: state.header.position, rows: rows, nextToken: nextToken)
    }
}

/// Collects the rows of each ``MirrorTable`` for one location.
private struct LocationTables: LedgerVisitor {
    let location: LocationID
    var items: [Item] = []
    var offers: [Offer] = []
    var levels: [LevelView] = []
    var allotments: [AllotmentView] = []
    var reservations: [Reservation] = []
    var transfers: [Transfer] = []
    var purchaseOrders: [PurchaseOrder] = []
    private var names: [ItemKey: SKU] = [:]
    private var locationKey: LocationKey?

    init(location: LocationID) { self.location = location }

    mutating func visit(_ item: Item, key: ItemKey) {
        items.append(item)
        names[key] = item.firstSKU
    }
    mutating func visit(_ found: Location, key: LocationKey) {
        if found.id == location { locationKey = key }
    }
    mutating func visit(_ level: StockLevel, key: LevelKey) {
        guard key.location == locationKey, let sku = names[key.item] else { return }
        levels.append(LevelView(sku: sku, location: location, level: level))
    }
    mutating func visit(_ offer: Offer, key: LevelKey) {
        if offer.location == location { offers.append(offer) }
    }
    mutating func visit(_ reservation: Reservation) {
        guard reservation.isOpen, reservation.lines.contains(where: { $0.location == location })
        else { return }
        reservations.append(reservation)
    }
    mutating func visit(_ sale: Sale) {}
    mutating func visit(_ transfer: Transfer) {
        guard transfer.isOpen, [transfer.from, transfer.to].contains(location) else { return }
        transfers.append(transfer)
    }
    mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
        if case .purchasing(.order(let order)) = record, order.location == location,
            order.isExpected
        {
            purchaseOrders.append(order)
        }
        guard key.kind == .allotment, key.location == locationKey,
            case .allotment(let found) = record,
            let sku = names[LevelKey(rawValue: key.place).item]
        else { return }
        allotments.append(AllotmentView(sku: sku, allotment: found))
    }
    mutating func visit(_ row: JournalRow) {}
    mutating func visit(_ header: LedgerHeader) {}
}

extension InMemoryLedgerState {
    /// Answers `ClusterCall.Payload.find` for a sale's or an order's id; numbers need a node's database.
    package func document(withID id: Reference) -> Document? {
        sale(SaleID(unchecked: id.text)).map { .sale($0) }
            ?? reservation(ReservationID(unchecked: id.text)).map { .reservation($0) }
    }
}
