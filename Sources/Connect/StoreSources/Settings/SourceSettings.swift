import CLIOutput
package import ConnectSupport
import Foundation
package import Ledger

/// One section `[[store]]`: where a store's existing database is, and what its columns mean.
package struct SourceSettings: Sendable {
    package let location: LocationID
    /// The value of `:location` in the queries, if one section describes several locations.
    let sourceLocation: String?
    /// The number of the section, which its locations share.
    private(set) var section = 0
    /// The directory with the agent's database and the quarantine.
    let directory: String
    /// The cluster, with the store's own credentials if it has any.
    var cluster: ClusterSettings
    /// The ODBC connection string, which is empty if Debezium reads the store and nothing is written back.
    let connection: String
    /// The last part of the path to which Debezium posts, or nil if the store is read by SQL.
    let debeziumSecret: String?
    let currency: String?
    /// Whether the currency is meant to differ from the ledger's.
    let hasForeignCurrency: Bool
    /// The safety stock that an item without one gets when the store first reports it.
    let safetyStock: Quantity
    let poll: Duration
    /// The interval at which products, recent movements and balances are read again, and prices are written back.
    let refresh: Duration
    let movements: Mapping<MovementColumns>?
    let balances: Mapping<BalanceColumns>?
    let products: Mapping<ProductColumns>?
    let orderStatement: WriteStatement<OrderField>?
    let priceStatement: WriteStatement<PriceField>?

    package var name: String { "store \(location)" }
    package var usesDebezium: Bool { debeziumSecret != nil }

    /// Reads all sections `[[store]]` of the settings.
    package static func all(
        in settings: SettingsTable,
        cluster: ClusterSettings,
        data: String
    ) throws(SettingsError) -> [SourceSettings] {
        var stores: [SourceSettings] = []
        for (section, table) in try settings.sections("store").enumerated() {
            for place in try places(in: table) {
                var store = try SourceSettings(table, at: place, cluster: cluster, data: data)
                store.section = section
                guard !stores.contains(where: { $0.location == store.location }) else {
                    throw table.error("location", "is also that of an earlier store")
                }
                stores.append(store)
            }
        }
        return stores
    }

    private typealias Place = (location: LocationID, inSource: String?)

    private static func places(in table: SettingsTable) throws(SettingsError) -> [Place] {
        guard let section = try table.section("locations") else {
            let name = try table.required("location", table.text)
            return [(try table.identifier(name, of: "location"), nil)]
        }
        guard try table.text("location") == nil, !section.keys.isEmpty else {
            throw table.error(
                "locations",
                #"takes the place of location, as in: locations = { lisbon = "1", porto = "2" }"#
            )
        }
        var places: [Place] = []
        for name in section.keys {
            let value = try section.required(name, section.text)
            guard !places.contains(where: { $0.inSource == value }) else {
                throw section.error(name, "has the same value as another location")
            }
            places.append((try section.identifier(name, of: name), value))
        }
        return places
    }

    private init(
        _ table: SettingsTable,
        at place: Place,
        cluster: ClusterSettings,
        data: String
    ) throws(SettingsError) {
        (location, sourceLocation) = place
        let safe = CharacterSet.alphanumerics.union(CharacterSet(charactersIn: "-_"))
        let folder = location.text.addingPercentEncoding(withAllowedCharacters: safe) ?? ""
        directory = "\(data)/stores/\(folder)"
        self.cluster = cluster
        try self.cluster.readCredentials(from: table)
        let connections = [
            try table.text("connection"), try table.secret(inFile: "connectionFile"),
        ]
        guard connections.contains(nil) else {
            throw table.error("connection", "can't be given together with connectionFile")
        }
        connection = connections[0] ?? connections[1] ?? ""
        debeziumSecret = try table.secret(inFile: "debeziumSecretFile")
        currency = try table.text("currency")
        hasForeignCurrency = try table.flag("foreignCurrency") ?? false
        safetyStock = Quantity(try table.integer("safetyStock", in: 0...1_000_000) ?? 1)
        poll = try table.duration("poll") ?? .milliseconds(500)
        refresh = try table.duration("refresh") ?? .seconds(60)
        let isPushed = debeziumSecret != nil
        movements = try Mapping(table.section("movements"), isPushed: isPushed, at: place.inSource)
        balances = try Mapping(table.section("balances"), isPushed: isPushed, at: place.inSource)
        products = try Mapping(table.section("products"), isPushed: isPushed, at: place.inSource)
        orderStatement = try WriteStatement(table.section("writeOrders"), at: place.inSource)
        priceStatement = try WriteStatement(table.section("writePrices"), at: place.inSource)
        try checkCombination(table)
    }

    private func checkCombination(_ table: SettingsTable) throws(SettingsError) {
        guard movements != nil || balances != nil else {
            throw table.error("movements", "is missing: add [store.movements] or [store.balances]")
        }
        // Products and prices may well be the same everywhere, but stock and orders belong to one location.
        let statements = [
            ("movements", movements?.namesLocation), ("balances", balances?.namesLocation),
            ("writeOrders", orderStatement?.statement.namesLocation),
        ]
        for (section, namesLocation) in statements where sourceLocation != nil {
            guard namesLocation == false else { continue }
            throw table.error(section, "must use :location, or all locations would get the same")
        }
        if movements?.columns.hasTimeCursor == true, movements?.statement.hasLimit == true {
            throw table.error(
                "movements.query",
                "must have no limit, which could cut off rows that share a time"
            )
        }
        let writes = orderStatement != nil || priceStatement != nil
        guard !connection.isEmpty || usesDebezium && !writes else {
            throw table.error("connection", #"is missing: give an ODBC string, such as "DSN=till""#)
        }
        let hasPrices =
            movements?.columns.price != nil || products?.columns.price != nil
            || priceStatement != nil
        guard currency.map(Money.isCurrency) ?? !hasPrices else {
            throw table.error("currency", #"must name the prices' currency, such as "EUR""#)
        }
        guard let secret = debeziumSecret?.utf8 else { return }
        guard secret.count >= 16, secret.allSatisfy({ isalnum(Int32($0)) != 0 }) else {
            throw table.error(
                "debeziumSecretFile",
                "must contain 16 or more letters and digits, as from: openssl rand -hex 16"
            )
        }
    }
}

/// A failure of a store's source, with its cause and remedy.
struct SourceError: Error, Equatable, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
