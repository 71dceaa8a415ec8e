import ConnectSupport
import Ledger
import ODBC
import ShopCore
import TestSupport
import Testing

@testable import Shops

@Suite struct SQLShopTests {
    private static let section = """
        [[shop]]
        name = "web"
        kind = "sql"
        currency = "EUR"
        locations = ["lisbon"]
        connection = "DSN=shop"
        orders = "SELECT 1"
        lines = "SELECT 1"
        products = "SELECT 1"

        """
    private static let setStock =
        #"setStock = "UPDATE p SET n = :stock WHERE sku = :sku AND n = :expected""# + "\n"

    private func read(_ text: String) throws(SettingsError) -> [ShopSettings] {
        let table = try SettingsTable(text: text, directory: "/")
        let shops = try ShopSettings.all(
            in: table,
            adapters: [SQLShop.self],
            cluster: ClusterSettings(nodes: []),
            data: "/data"
        )
        try table.rejectUnknownKeys()
        return shops
    }

    @Test(arguments: [
        ("", "shop[1].setStock is missing"),
        (
            #"setStock = "UPDATE p SET n = :stock WHERE sku = :sku""#,
            "shop[1].setStock could undo a sale"
        ),
        (#"setStock = "UPDATE p SET n = :stock""#, "shop[1].setStock must use the parameter :sku"),
        (#"setStock = "UPDATE p SET n = :count""#, "shop[1].setStock has :count, but"),
        (setStock + "prices = true", "shop[1].setPrice is needed"),
        (setStock + #"priceLocation = "lisbon""#, "shop[1].priceLocation needs prices"),
        (setStock + #"compareAt = "24:00""#, "shop[1].compareAt must be a time of day"),
        (setStock + "bufer = 1", "shop[1].bufer is not a setting"),
        (setStock + section + setStock, "shop[2].name is also the name"),
    ])
    func `a mistake in the settings is named`(keys: String, message: String) {
        let error = #expect(throws: SettingsError.self) { try read(Self.section + keys) }
        #expect(error?.description.hasPrefix(message) == true, "\(error?.description ?? "")")
    }

    @Test func `a statement without a comparison is allowed on request`() throws {
        let keys = "overwritesStock = true\nsetStock = \"CALL set_stock(:sku, :stock)\""
        #expect(try read(Self.section + keys).map(\.name) == ["web"])
    }

    @Test func `a shop whose orders are not read for a while is unhealthy`() throws {
        let channel = try #require(try read(Self.section + Self.setStock).first).channel
        func time(_ seconds: UInt64) -> LogTime { LogTime(microseconds: seconds * 1_000_000) }
        var status = ShopSync(channel, progress: ShopProgress(), active: [], at: time(100)).status
        func isHealthy(at seconds: UInt64) -> Bool {
            status.report(of: channel, feedProblem: nil, since: time(100), at: time(seconds))
                .problem == nil
        }
        #expect([115, 116].map(isHealthy) == [true, false])
        status.ordersReadAt = time(200)
        #expect([215, 216].map(isHealthy) == [true, false])
    }

    @Test func `only a colon outside quotes, comments and casts begins a parameter`() {
        let statement = NamedStatement(
            "SET a = :stock::int, b = '12:ab', \"c:d\" = :sku -- :no\nAND :sku"
        )
        #expect(statement.sql == "SET a = ?::int, b = '12:ab', \"c:d\" = ? -- :no\nAND ?")
        #expect(statement.names == ["stock", "sku", "sku"])
    }

    @Test(arguments: [
        ("2027-03-01 00:00:10.25", Parameter.text("2027-02-28 23:59:40")),
        ("2027-03-01T00:00:10Z", .text("2027-02-28T23:59:40")),
        ("1800000000", .integer(1_799_999_970)),
        ("1800000000123", .integer(1_799_999_970_123)),
    ])
    func `an earlier time has the form of the database's`(text: String, earlier: Parameter) {
        #expect(ShopTime(text)?.parameter(earlierBy: .seconds(30)) == earlier)
    }

    @Test(
        arguments: [
            ("12.5", "EUR", 1_250), ("1.005", "EUR", 101), ("-0.015", "EUR", -2),
            ("1.2e1", "JPY", 12),
            ("0.30000000000000004", "KWD", 300), ("12,50", "EUR", nil), ("", "EUR", nil),
            ("nan", "EUR", nil), ("0x10", "EUR", nil), ("1e30", "EUR", nil),
        ] as [(String, String, Int64?)]
    )
    func `an amount is rounded to minor units, or refused`(
        text: String,
        currency: String,
        amount: Int64?
    ) {
        #expect(ShopAmount.minorUnits(text, currency: currency) == amount)
    }

    @Test func `no text crashes the parsers, and a quantity survives its text`() {
        var random = SplitMix(seed: 1)
        let parts = [
            "2027-01-08", " ", "T", "21:00:00", ".", "-", "9", "99999999", "e", "0", "é", "inf",
            "Z",
        ]
        for _ in 0..<3_000 {
            let text = (0..<random.pick([1, 2, 3, 5])).map { _ in random.pick(parts) }.joined()
            _ = ShopTime(text)?.parameter(earlierBy: .seconds(30))
            _ = ShopAmount.minorUnits(text, currency: "EUR")
            if let quantity = ShopQuantity(text) {
                #expect(ShopQuantity(quantity.text) == quantity)
            }
        }
    }
}
