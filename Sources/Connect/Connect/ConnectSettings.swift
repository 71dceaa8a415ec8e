import ArgumentParser
import ConnectSupport
import HTTPCommon
import LedgerClient
import Logging
import Shops
import StoreSources
import Webhooks
import WooCommerce

/// The contents of the connector's settings file.
struct ConnectSettings: Sendable {
    /// The directory in which the connector keeps its cursors and its stores' databases.
    var data: String
    /// The address for health checks, metrics, feeds and Debezium's events.
    var listen: NodeAddress
    var hosts: AcceptedHosts
    var logLevel: Logger.Level
    var cluster: ClusterSettings
    var stores: [SourceSettings]
    var shops: [ShopSettings]
    var webhooks: [WebhookSettings]
    /// Whether the feeds are served over HTTP.
    var servesFeeds: Bool

    private static let shopAdapters: [any ShopAdapter.Type] = [SQLShop.self, WooCommerceShop.self]

    init(_ table: SettingsTable) throws(SettingsError) {
        data = try table.required("data", table.path)
        guard let listen = NodeAddress(try table.text("listen") ?? "127.0.0.1:7080") else {
            throw table.error("listen", #"must be an address, such as "127.0.0.1:7080""#)
        }
        self.listen = listen
        let names = try table.texts("hostNames") ?? []
        guard names.allSatisfy(AcceptedHosts.isName) else {
            throw table.error(
                "hostNames",
                #"must be names without ports, such as ["feeds.example"]"#
            )
        }
        hosts = AcceptedHosts(names + [listen.host])
        logLevel = try table.choice("logLevel") ?? .info
        cluster = try ClusterSettings(table.required("cluster", table.section))
        stores = try SourceSettings.all(in: table, cluster: cluster, data: data)
        shops = try ShopSettings.all(
            in: table,
            adapters: Self.shopAdapters,
            cluster: cluster,
            data: data
        )
        webhooks = try WebhookSettings.all(in: table)
        servesFeeds = try table.flag("feeds") ?? false

        try table.rejectUnknownKeys()
    }
}

/// The option that names the settings file.
struct SettingsOption: ParsableArguments {
    @Option(help: ArgumentHelp("The settings file.", valueName: "file"))
    var config = "/etc/estoque/connect.toml"

    func read() throws -> ConnectSettings {
        do {
            return try ConnectSettings(SettingsTable(file: config))
        } catch {
            throw InvalidSettings(description: "\(config): \(error)")
        }
    }
}

/// The error with which the program exits with code 2, so that systemd doesn't restart it.
struct InvalidSettings: Error, CustomStringConvertible {
    var description: String
}
