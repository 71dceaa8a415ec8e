package import ConnectSupport
import Foundation
import Ledger
import LedgerClient
import ShopCore

/// A section `[[shop]]`: one web shop, and the part of the ledger that it sells from.
package struct ShopSettings: Sendable {
    package let name: String
    let channel: Channel
    let adapter: any ShopAdapter
    private(set) var cluster: ClusterSettings
    /// The hour and minute of the nightly comparison, in the machine's time zone.
    let compareAt: DateComponents
    /// The file with the shop's progress.
    let databasePath: String

    /// Reads all sections `[[shop]]`, each with the adapter that its `kind` names.
    package static func all(
        in table: SettingsTable,
        adapters: [any ShopAdapter.Type],
        cluster: ClusterSettings,
        data: String
    ) throws(SettingsError) -> [ShopSettings] {
        var all: [ShopSettings] = []
        for section in try table.sections("shop") {
            let shop = try ShopSettings(section, adapters, cluster, data)
            guard !all.contains(where: { $0.name == shop.name }) else {
                throw section.error("name", "is also the name of an earlier shop")
            }
            all.append(shop)
        }
        return all
    }

    private init(
        _ table: SettingsTable,
        _ adapters: [any ShopAdapter.Type],
        _ cluster: ClusterSettings,
        _ data: String
    ) throws(SettingsError) {
        name = try table.required("name", table.text)
        guard name.wholeMatch(of: /[A-Za-z0-9_-]{1,32}/) != nil else {
            throw table.error("name", "must have 1 to 32 letters, digits, hyphens or underscores")
        }
        let word = try table.required("kind", table.text)
        guard let kind = adapters.first(where: { $0.kind == word }) else {
            let words = adapters.map { "\"\($0.kind)\"" }.joined(separator: ", ")
            throw table.error("kind", "must be one of \(words)")
        }
        channel = try Channel(table, name: name, pollInterval: kind.pollInterval)
        adapter = try kind.init(
            table,
            shop: ShopBasics(
                name: name,
                currency: channel.currency,
                pushesPrices: channel.pushesPrices
            )
        )
        let time = try table.text("compareAt") ?? "03:00"
        guard let match = time.wholeMatch(of: /([01][0-9]|2[0-3]):([0-5][0-9])/) else {
            throw table.error("compareAt", #"must be a time of day, such as "03:00""#)
        }
        compareAt = DateComponents(hour: Int(match.1), minute: Int(match.2))
        databasePath = "\(data)/shop-\(name).sqlite"
        self.cluster = cluster
        try self.cluster.readCredentials(from: table)
    }

    func client() -> EstoqueClient {
        cluster.client(actor: Ledger.Actor(unchecked: "shop-\(name)"))
    }
}

extension Channel {
    fileprivate init(
        _ table: SettingsTable,
        name: String,
        pollInterval: Duration
    ) throws(SettingsError) {
        let currency = try table.required("currency", table.text)
        guard currency.wholeMatch(of: /[A-Z]{3}/) != nil else {
            throw table.error("currency", #"must be three capital letters, such as "EUR""#)
        }
        var locations: [LocationID] = []
        for text in try table.required("locations", table.texts) {
            locations.append(try table.identifier(text, of: "locations"))
        }
        guard (1...999).contains(locations.count), Set(locations).count == locations.count else {
            throw table.error("locations", "must list 1 to 999 locations, each once")
        }
        self.init(name: Reference(unchecked: name), currency: currency, locations: locations)
        buffer = ShopQuantity(whole: try table.integer("buffer", in: 0...1_000_000) ?? 0)
        stockDecimals = try table.integer("stockDecimals", in: 0...Measure.decimalsMax) ?? 0
        pushesPrices = try table.flag("prices") ?? false
        if let text = try table.text("priceLocation") {
            guard pushesPrices else { throw table.error("priceLocation", "needs prices = true") }
            priceLocation = try table.identifier(text, of: "priceLocation") as LocationID
        }
        ignoredSKUs = Set(try table.texts("ignoreSKUs") ?? [])
        self.pollInterval = Self.milliseconds(try table.duration("pollInterval") ?? pollInterval)
        settleTime = try table.duration("settleTime").map(Self.milliseconds) ?? settleTime
        holdAbovePercent = try table.integer("holdAbovePercent", in: 1...100) ?? holdAbovePercent
    }

    private static func milliseconds(_ duration: Duration) -> Milliseconds {
        Milliseconds(UInt64(max(1, min(duration, .seconds(86_400)) / .milliseconds(1))))
    }
}
