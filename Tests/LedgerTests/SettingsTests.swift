import Ledger
import Testing

/// The ledger's settings, and what commands know about local time.
@Suite struct SettingsTests {
    private var state = InMemoryLedgerState()

    /// Applies a command after a round trip through the log's codec.
    @discardableResult
    private mutating func run(
        _ command: Command,
        id: String? = nil,
        hour: UInt64 = 0
    ) throws -> Answer {
        let position = Position(state.header.position.rawValue + 1)
        let request = Request(
            id: RequestID(unchecked: id ?? "r\(position.rawValue)"),
            actor: Actor(unchecked: "test"),
            command: command
        )
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: hour * 3_600_000_000))
        entry.featureVersion = .fourthRelease
        var (bytes, changes): ([UInt8], _) = ([], LedgerChanges())
        entry.encode(into: &bytes)
        let decoded = try LedgerEntry.decode(bytes.span.bytes)
        #expect(decoded == entry)
        return try #require(
            LedgerRules.apply(decoded, at: position, to: &state, changes: &changes).answer
        )
    }

    private func upsert(_ id: LocationID, zone: String = "", creator: String = "") -> Command {
        var edit = UpsertLocation(id: id, name: "Shop")
        (edit.timeZone, edit.defaultTimeZone) = (zone, creator)
        return .upsertLocation(edit)
    }

    private mutating func zone(of id: LocationID) -> String? {
        state.locationKey(id).flatMap { state.location($0) }?.timeZone
    }

    @Test mutating func `an omitted setting keeps its value, and an empty one is removed`() throws {
        try run(.setSettings(SetSettings(timeZone: "Asia/Tokyo", currency: "JPY")))
        try run(.setSettings(SetSettings(currency: "EUR")))
        let changed = state.settings()
        #expect(changed == LedgerSettings(timeZone: "Asia/Tokyo", currency: "EUR"))
        try run(.setSettings(SetSettings(timeZone: "")))
        for wrong in [SetSettings(), SetSettings(currency: "eur"), SetSettings(timeZone: "GMT+1")] {
            let answer = try run(.setSettings(wrong))
            #expect(answer.outcome.isRefusal)
        }
        let removed = state.settings()
        #expect(removed == LedgerSettings(currency: "EUR"))
    }

    @Test mutating func `the name, logo and picture hosts are kept until they are removed`() throws
    {
        let logo = Logo(bytes: [0xFF, 0xD8, 0xFF] + Array(repeating: 7, count: Logo.bytesMax - 3))
        let hosts = "https://img-1.example.com http://127.0.0.1:8080"
        try run(.setSettings(SetSettings(shopName: "Casa do Chá", logo: logo, imageHosts: hosts)))
        try run(.setSettings(SetSettings(shopName: "")))
        let kept = state.settings()
        #expect(kept == LedgerSettings(logo: logo, imageHosts: hosts))
        try run(.setSettings(SetSettings(logo: Logo(), imageHosts: "")))
        let removed = state.settings()
        #expect(removed == LedgerSettings())
    }

    @Test(
        arguments: [
            SetSettings(shopName: String(repeating: "a", count: 61)), SetSettings(shopName: "a\nb"),
            SetSettings(logo: Logo(bytes: Array("<svg/>".utf8))),
            SetSettings(logo: Logo(bytes: Array("RIFF1234WAVE".utf8))),
            SetSettings(
                logo: Logo(bytes: [0xFF, 0xD8] + Array(repeating: 0xFF, count: Logo.bytesMax - 1))
            ),
        ]
            + [
                "a.example", "https://", "https://*.example", "https://a.example/", "https://a..b",
                "https://a.example; script-src *", "https://a\r\nx:1", "https://a:",
                "https://a:1:2",
                "https://a:123456", "https://a https:", String(repeating: "https://a ", count: 103),
            ].map { SetSettings(imageHosts: $0) }
    )
    mutating func `a name, logo or host that is unsafe or too large is refused`(
        edit: SetSettings
    ) throws {
        let answer = try run(.setSettings(edit))
        let settings = state.settings()
        #expect(answer.outcome.isRefusal && settings == LedgerSettings())
    }

    @Test mutating func `a new location gets its own zone, else the ledger's, else its creator's`()
        throws
    {
        let (first, second, third, bare) = (
            LocationID(unchecked: "a"), LocationID(unchecked: "b"), LocationID(unchecked: "c"),
            LocationID(unchecked: "d")
        )
        try run(upsert(first, creator: "America/Manaus"))
        try run(upsert(bare))
        try run(.setSettings(SetSettings(timeZone: "Asia/Tokyo")))
        try run(upsert(second, creator: "America/Manaus"))
        try run(upsert(third, zone: "Europe/Lisbon", creator: "America/Manaus"))
        // An update changes no zone, whoever sends it.
        for id in [first, bare] { try run(upsert(id, creator: "Europe/Paris")) }
        let zones = [zone(of: first), zone(of: second), zone(of: third), zone(of: bare)]
        #expect(zones == ["America/Manaus", "Asia/Tokyo", "Europe/Lisbon", ""])
    }

    @Test mutating func `a retry through a node in another zone gets the first answer`() throws {
        try run(upsert(.north, creator: "America/Manaus"), id: "once")
        for creator in ["Asia/Tokyo", ""] {
            let again = try run(upsert(.north, creator: creator), id: "once")
            #expect(again.replayed && again.outcome == .version(1))
        }
        let other = try run(upsert(.north, zone: "Asia/Tokyo"), id: "once")
        #expect(other.outcome.isRefusal)
    }

    @Test mutating func `a purchase order's lead time counts from the day at its location`() throws
    {
        let supplier = SupplierID(unchecked: "leaf")
        try run(upsert(.north))
        try run(.upsertItem(UpsertItem(sku: .apple, title: "Apple")))
        try run(
            .setSupplier(
                SetSupplier(supplier: supplier, name: "Leaf", currency: "BRL", leadDays: 5)
            )
        )
        var order = CreatePurchaseOrder(
            supplier: supplier,
            location: .north,
            lines: [PurchaseLine(sku: .apple, quantity: 1)],
            isPlaced: true
        )
        // At 01:00 UTC on day 10, it is still day 9 in São Paulo.
        order.utcOffset = -3 * 3_600
        try run(.createPurchaseOrder(order), id: "once", hour: 10 * 24 + 1)
        let placed = state.purchaseOrder(PurchaseOrderID(number: 1))
        #expect(placed?.expected == CalendarDate(days: 14))
        order.utcOffset = -2 * 3_600
        let again = try run(.createPurchaseOrder(order), id: "once", hour: 10 * 24 + 2)
        #expect(again.replayed)
    }
}
