import Ledger
import LedgerDatabase
import LedgerQueries
import TestSupport
import Testing

/// Tests that pages end early when their rows are large, without losing any row.
struct LongRowTests {
    private let shop = LocationID(unchecked: "shop")
    private let depot = LocationID(unchecked: "depot")
    private let skus = (0..<300).map { SKU(unchecked: "good-\($0)") }
    private let directory: TemporaryDirectory
    private var twin: Twin

    /// Creates five items, offers, holds and transfers of 12 to 17 kB each, with a page limit of 20 kB.
    init() throws {
        directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.pageBytesMax = 20_000
        twin = try Twin(directory.database(limits: limits))
        let attributes = (10..<22).map {
            Attribute(name: "a\($0)", value: String(repeating: "x", count: 1_024))
        }
        for id in [shop, depot] {
            try twin.run(.upsertLocation(UpsertLocation(id: id, name: "Place")))
        }
        for sku in skus { try twin.run(.upsertItem(UpsertItem(sku: sku, title: "Good"))) }
        func lines(_ units: Quantity) -> [StockLine] {
            skus.map { StockLine(sku: $0, location: shop, quantity: units) }
        }
        try twin.run(.receive(Receive(lines: lines(50))))
        for number in 0..<5 {
            let sku = SKU(unchecked: "long-\(number)")
            let hold = Reserve(
                reservation: ReservationID(unchecked: "hold-\(number)"),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "c1")),
                lines: lines(1),
                ttl: Milliseconds(600_000)
            )
            let transfer = CreateTransfer(
                transfer: TransferID(unchecked: "transfer-\(number)"),
                from: shop,
                to: depot,
                lines: skus.map { ItemLine(sku: $0, quantity: 1) }
            )
            try twin.run(.upsertItem(UpsertItem(sku: sku, title: "Long", attributes: attributes)))
            try twin.run(
                .setOffer(SetOffer(sku: sku, location: shop, price: nil, attributes: attributes))
            )
            try twin.run(.reserve(hold))
            try twin.run(.createTransfer(transfer))
        }
        try twin.settle()
    }

    private func lengths(_ page: (String?) throws -> (rows: Int, next: String?)) throws -> [Int] {
        var (lengths, token): ([Int], String?) = ([], nil)
        repeat {
            let (rows, next) = try page(token)
            lengths.append(rows)
            token = next
        } while token != nil && lengths.count < 20
        return lengths
    }

    @Test func `pages of tables, store lists and searches end early when their rows are large`()
        throws
    {
        let reader = try twin.file.openReader()
        for table in [LedgerTable.offers, .reservations, .transfers] {
            let found = try lengths {
                let page = try TableLister(reader).list(table, pageSize: 100, pageToken: $0).list
                let rows =
                    switch page.rows {
                    case .offers(let rows): rows.count
                    case .reservations(let rows): rows.count
                    case .transfers(let rows): rows.count
                    default: 0
                    }
                return (rows, page.nextPageToken)
            }
            #expect(found == [2, 2, 1], "\(table)")
        }
        for table in [StoreTable.offers(shop), .openReservations(shop), .openTransfers(shop)] {
            let found = try lengths {
                let page = try StoreLister(reader).list(table, pageSize: 100, pageToken: $0).list
                let rows = page.rows.offers.count + page.rows.reservations.count
                return (rows + page.rows.transfers.count, page.nextPageToken)
            }
            #expect(found == [2, 2, 1], "\(table)")
        }
        for var query in [ItemSearch(text: "long"), ItemSearch(skuPrefix: "long-")] {
            let found = try lengths {
                query.pageToken = $0
                let page = try ItemSearcher(reader).search(query).page
                return (page.items.count, page.nextPageToken)
            }
            #expect(found == [2, 2, 1])
        }
    }

    @Test
    mutating func `pages of history end early when rows have many lines, even without movements`()
        throws
    {
        let id = ReservationID(unchecked: "hold-0")
        let extend = Command.extend(Extend(reservation: id, ttl: Milliseconds(600_000)))
        for _ in 0..<15 { try twin.run(extend) }
        try twin.settle()
        let reader = try twin.file.openReader()
        var query = HistoryQuery(.reservation(id))
        let found = try lengths {
            query.pageToken = $0
            let page = try HistoryReader(reader).history(query).page
            return (page.entries.count, page.nextPageToken)
        }
        #expect(found == [14, 2])
    }
}
