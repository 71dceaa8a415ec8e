import HTTPSupport
package import Ledger
import NIOCore
package import NodeInterface

extension ByteBuffer {
    /// `{"items":[…]}`, an entry for each SKU in the order asked for.
    package mutating func writeAvailability(
        of skus: [SKU],
        views: [ItemView?],
        at location: LocationID?,
        watermark: SalesWatermark?
    ) {
        reserveCapacity(64 + 224 * skus.count)
        writeStaticString("{")
        if let location {
            writeStaticString("\"location\":")
            writeJSONString(location.text)
            writeStaticString(",")
        }
        writeStaticString("\"items\":[")
        for (index, (sku, view)) in zip(skus, views).enumerated() {
            if index > 0 { writeStaticString(",") }
            let availability = Availability(view, at: location, watermark: watermark)
            writeEntry(sku, availability, view?.version ?? 0)
        }
        writeStaticString("]}\n")
    }

    /// An entry of a list, or of a stream, which names the location too.
    package mutating func writeEntry(
        _ sku: SKU,
        _ availability: Availability,
        _ version: UInt64,
        at location: LocationID? = nil
    ) {
        writeStaticString("{\"sku\":")
        writeJSONString(sku.text)
        if let location { writeText(",\"location\":", location.text) }
        writeAvailability(availability, version: version)
        writeStaticString("}")
    }

    /// The members that tell of an availability; `availableCapped` says that there may be more.
    package mutating func writeAvailability(_ availability: Availability, version: UInt64) {
        writeStaticString(",\"status\":\"")
        writeString(availability.status.rawValue)
        writeStaticString("\",\"available\":")
        writeDecimal(availability.available)
        writeStaticString(",\"availableCapped\":")
        writeJSONBool(availability.available >= Availability.shownMax)
        writeNumber("guaranteed", availability.guaranteed)
        writeStaticString(",\"connected\":")
        writeJSONBool(availability.isConnected)
        writeText(",\"knownThrough\":", availability.knownThrough?.rfc3339)
        writeStaticString(",\"price\":")
        writePrice(availability.price)
        writeStaticString(",\"version\":")
        writeDecimal(version)
    }

    /// `{"amount":1999,"currency":"EUR"}` in minor units, or `null`.
    package mutating func writePrice(_ price: Money?) {
        guard let price else {
            writeStaticString("null")
            return
        }
        writeStaticString("{\"amount\":")
        writeDecimal(price.amount)
        writeStaticString(",\"currency\":")
        writeJSONString(price.currency)
        writeStaticString("}")
    }

    /// An entry of the catalogue.
    package mutating func writeItem(_ view: ItemView) {
        writeEntry(view.item)
        writeStaticString("\n")
    }

    /// The same within a page.
    package mutating func writeEntry(_ item: Item) {
        writeFields(of: item)
        writeVersion(item.version)
    }

    /// A store or a warehouse; no line's end, since it stands in pages too.
    ///
    /// In the list of locations, one whose agent the ledger knows says when that was heard of.
    package mutating func writeLocation(
        _ location: Location,
        agent: (seen: LogTime, now: LogTime)? = nil
    ) {
        writeFields(of: location)
        if let agent {
            writeText(",\"agent\":{\"lastSeen\":", agent.seen.rfc3339)
            writeNumber("silentMs", agent.now.milliseconds(since: agent.seen))
            writeStaticString("}")
        }
        writeVersion(location.version)
    }

    /// The exact buckets at one location; no line's end, since they stand in lists too.
    package mutating func writeStock(_ level: StockLevel, sku: SKU, at location: LocationID) {
        writeStaticString("{\"sku\":")
        writeJSONString(sku.text)
        writeStaticString(",\"location\":")
        writeJSONString(location.text)
        writeNumber("onHand", level.onHand)
        writeNumber("reserved", level.reserved)
        writeNumber("allotted", level.allotted)
        writeNumber("unavailable", level.unavailable)
        writeNumber("incoming", level.incoming)
        writeNumber("safetyStock", level.safetyStock)
        writeNumber("backorderLimit", level.backorderLimit)
        writeNumber("available", level.available)
        writeNumber("availableOnline", level.availableOnline)
        writeVersion(level.version)
    }
}
