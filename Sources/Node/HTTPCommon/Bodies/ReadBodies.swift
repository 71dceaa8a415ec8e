import HTTPSupport
package import Ledger
import NIOCore
package import NodeInterface

extension ByteBuffer {
    /// Writes `{"items":[…]}`, with one entry for each SKU in the order requested.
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

    /// Writes one item's availability as a JSON object; feed events also pass the location.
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

    /// Appends the availability members to an open object; `availableCapped` means that there may be more units.
    package mutating func writeAvailability(_ availability: Availability, version: UInt64) {
        writeMeasure(availability.measure)
        writeStaticString(",\"status\":\"")
        writeString(availability.status.rawValue)
        writeStaticString("\",\"available\":")
        writeDecimal(availability.available)
        writeStaticString(",\"availableCapped\":")
        writeJSONBool(availability.isCapped)
        writeNumber("guaranteed", availability.guaranteed)
        writeStaticString(",\"connected\":")
        writeJSONBool(availability.isConnected)
        writeText(",\"knownThrough\":", availability.knownThrough?.rfc3339)
        writeStaticString(",\"price\":")
        writePrice(availability.price)
        writeStaticString(",\"version\":")
        writeDecimal(version)
    }

    /// Writes a price in minor units, like `{"amount":1999,"currency":"EUR"}`, or `null`.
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

    /// Writes a catalogue item as a whole response body.
    package mutating func writeItem(_ view: ItemView) {
        writeEntry(view.item)
        writeStaticString("\n")
    }

    /// Writes a catalogue item as a JSON object, without a final newline.
    package mutating func writeEntry(_ item: Item) {
        writeFields(of: item)
        if !item.aliases.isEmpty {
            writeList(",\"aliases\":", item.aliases) { $0.writeJSONString($1.text) }
        }
        writeVersion(item.version)
    }

    /// Writes a location as a JSON object, without a final newline.
    ///
    /// The list of locations passes `agent` for a store that has one, to report when that agent was last seen.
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

    /// Writes an item's exact stock quantities at one location as a JSON object, without a final newline.
    package mutating func writeStock(
        _ level: StockLevel,
        sku: SKU,
        at location: LocationID,
        measures: MeasureDirectory
    ) {
        writeSKU("{\"sku\":", sku, measures)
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
