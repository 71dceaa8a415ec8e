package import Ledger

/// The part of the ledger that one shop sells from, and the rules for what it shows.
package struct Channel: Sendable {
    /// The source of the shop's orders in the ledger.
    package var name: Reference
    /// The currency of the shop's prices.
    package var currency: String
    /// The locations that supply the shop, in order of preference.
    ///
    /// There is at least one.
    package var locations: [LocationID]
    /// The units of each item that the shop doesn't show.
    package var buffer = ShopQuantity.zero
    /// The decimal places that the shop's stock numbers can have.
    package var stockDecimals = 0
    package var pushesPrices = false
    /// The location whose own prices come before the items' prices.
    package var priceLocation: LocationID?
    /// The shop's SKUs that stand for no goods, such as postage.
    package var ignoredSKUs: Set<String> = []
    package var pollInterval = Milliseconds(1_000)
    /// The longest time between a change of the shop's stock number and the appearance of the order that caused it.
    package var settleTime = Milliseconds(5_000)
    /// The share of the products in stock that may be emptied within an hour, other than by sales.
    package var holdAbovePercent = 30

    package init(name: Reference, currency: String, locations: [LocationID]) {
        precondition(!locations.isEmpty, "a channel needs a location")
        (self.name, self.currency, self.locations) = (name, currency, locations)
    }

    /// Returns the units of an item that the shop may sell.
    func sellable(_ item: LedgerItem) -> ShopQuantity {
        let units = locations.reduce(ShopQuantity.zero) {
            $0 + ShopQuantity(item.stock[$1]?.promisable ?? 0, of: item.measure)
        }
        return max(.zero, units - buffer)
    }

    /// Returns the shop's stock number for an item, given the units that are booked but not subtracted by the shop.
    func number(for item: LedgerItem, claim: ShopQuantity) -> ShopQuantity {
        var units = sellable(item) + claim
        if units == claim {
            // Units that were booked beyond the stock don't exist, so the shop must not get them back.
            for level in locations.compactMap({ item.stock[$0]?.level }) {
                units += ShopQuantity(min(0, level.available + level.allotted), of: item.measure)
            }
        }
        return max(.zero, units).cut(toDecimals: stockDecimals)
    }

    /// Returns the price to write, or nil if the shop keeps its own.
    ///
    /// A price of 0 counts as not set.
    func price(of item: LedgerItem) -> Int64? {
        guard pushesPrices, let price = item.price, price.currency == currency, price.amount > 0
        else { return nil }
        return price.amount
    }

    /// Returns the number under which the ledger has one of the shop's orders.
    func reference(ofOrder number: String) -> Reference {
        Reference(standingFor: number, bytesMax: 63 - name.text.utf8.count)
    }

    func reservation(ofOrder number: String) -> ReservationID {
        ReservationID(unchecked: "\(name):\(reference(ofOrder: number))")
    }
}

extension Reference {
    /// Uses the text itself if it is valid and fits, and otherwise its beginning and a digest of all of it.
    init(standingFor text: String, bytesMax: Int = 64) {
        if let reference = Reference(text), text.utf8.count <= bytesMax {
            self = reference
            return
        }
        let start = text.utf8.filter { $0 > 0x20 && $0 < 0x7F }.prefix(bytesMax - 17)
        let digest = String(digest(of: [text]), radix: 16)
        self.init(unchecked: "\(String(decoding: start, as: UTF8.self))~\(digest)")
    }
}

/// Returns the FNV-1a hash of some texts, which is the same in every process.
func digest(of texts: [String]) -> UInt64 {
    texts.reduce(0xCBF2_9CE4_8422_2325) { hash, text in
        // UTF-8 never has the byte 255, so it separates the texts.
        (Array(text.utf8) + [255]).reduce(hash) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
}
