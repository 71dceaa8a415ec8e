import CLIOutput
package import ConnectSupport
import Foundation
package import Ledger

/// One section `[[store]]`: where a store's existing database is, and what its columns mean.
package struct SourceSettings: Sendable {
    package let location: LocationID
    /// The directory with the agent's database and the quarantine.
    let directory: String
    /// The cluster, with the store's own credentials if it has any.
    var cluster: ClusterSettings
    /// The ODBC connection string, which is empty if Debezium reads the store and nothing is written back.
    let connection: String
    /// The last part of the path to which Debezium posts, or nil if the store is read by SQL.
    let debeziumSecret: String?
    let currency: String?
    /// The safety stock that an item without one gets when the store first reports it.
    let safetyStock: Quantity
    let poll: Duration
    /// The interval at which products are read and prices are written back.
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
        for table in try settings.sections("store") {
            let store = try SourceSettings(table, cluster: cluster, data: data)
            guard !stores.contains(where: { $0.location == store.location }) else {
                throw table.error("location", "is also that of an earlier store")
            }
            stores.append(store)
        }
        return stores
    }

    private init(
        _ table: SettingsTable,
        cluster: ClusterSettings,
        data: String
    ) throws(SettingsError) {
        location = try table.identifier(table.required("location", table.text), of: "location")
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
        safetyStock = Quantity(try table.integer("safetyStock", in: 0...1_000_000) ?? 1)
        poll = try table.duration("poll") ?? .milliseconds(500)
        refresh = try table.duration("refresh") ?? .seconds(60)
        let isPushed = debeziumSecret != nil
        movements = try Mapping(table.section("movements"), isPushed: isPushed)
        balances = try Mapping(table.section("balances"), isPushed: isPushed)
        products = try Mapping(table.section("products"), isPushed: isPushed)
        orderStatement = try WriteStatement(table.section("writeOrders"))
        priceStatement = try WriteStatement(table.section("writePrices"))
        try checkCombination(table)
    }

    private func checkCombination(_ table: SettingsTable) throws(SettingsError) {
        guard movements != nil || balances != nil else {
            throw table.error("movements", "is missing: add [store.movements] or [store.balances]")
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
