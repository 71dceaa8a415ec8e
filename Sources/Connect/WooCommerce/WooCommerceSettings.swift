import ConnectSupport
import Foundation
import ShopCore

/// The keys of a `[[shop]]` section that only WooCommerce has.
struct WooCommerceSettings: Sendable {
    /// The address of the site, without a final slash.
    let url: String
    let key: APIKey
    /// The meaning of each order status that a plugin has added.
    let statuses: [String: ShopOrder.Status]

    init(_ table: SettingsTable) throws(SettingsError) {
        let text = try table.required("url", table.text)
        guard let parts = URL(string: text, encodingInvalidCharacters: false),
            ["http", "https"].contains(parts.scheme), parts.host()?.isEmpty == false,
            parts.user() == nil, parts.query() == nil, parts.fragment() == nil,
            !parts.pathComponents.contains("wp-json")
        else {
            throw table.error(
                "url",
                #"must be the address of the shop's home page, such as "https://shop.example.com""#
            )
        }
        url = text.hasSuffix("/") ? String(text.dropLast()) : text

        let words = try table.required("keyFile", table.secret).split(
            whereSeparator: \.isWhitespace
        )
        guard words.count == 2, words[0].hasPrefix("ck_"), words[1].hasPrefix("cs_") else {
            throw table.error(
                "keyFile",
                "must contain two lines: the consumer key (ck_…) and the consumer secret (cs_…)"
            )
        }
        key = APIKey(key: String(words[0]), secret: String(words[1]))

        var statuses: [String: ShopOrder.Status] = [:]
        if let section = try table.section("statuses") {
            for name in section.keys {
                guard BuiltInStatus(rawValue: name) == nil else {
                    throw section.error(name, "is one of WooCommerce's own statuses: remove it")
                }
                statuses[name] = try section.choice(name)
            }
        }
        self.statuses = statuses
    }
}
