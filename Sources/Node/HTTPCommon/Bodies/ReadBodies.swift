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
        writeLiteral("{")
        if let location {
            writeText("\"location\":", location.text)
            writeLiteral(",")
        }
        writeLiteral("\"items\":[")
        for (index, (sku, view)) in zip(skus, views).enumerated() {
            if index > 0 { writeLiteral(",") }
            let availability = Availability(view, at: location, watermark: watermark)
            writeEntry(sku, availability, view?.version ?? 0)
        }
        writeLiteral("]}\n")
    }

    /// Writes one item's availability as a JSON object; feed events also pass the location.
    package mutating func writeEntry(
        _ sku: SKU,
        _ availability: Availability,
        _ version: UInt64,
        at location: LocationID? = nil
    ) {
        writeText("{\"sku\":", sku.text)
        if let location { writeText(",\"location\":", location.text) }
        writeAvailability(availability, version: version)
        writeLiteral("}")
    }

    /// Appends the availability members to an open object; `availableCapped` means that there may be more units.
    package mutating func writeAvailability(_ availability: Availability, version: UInt64) {
        writeMeasure(availability.measure)
        writeLiteral(",\"status\":\"", availability.status.rawValue)
        writeDecimal("\",\"available\":", availability.available)
        writeFlag(",\"availableCapped\":", availability.isCapped)
        writeNumber("guaranteed", availability.guaranteed)
        writeFlag(",\"connected\":", availability.isConnected)
        writeText(",\"knownThrough\":", availability.knownThrough?.rfc3339)
        writeLiteral(",\"price\":")
        writePrice(availability.price)
        writeDecimal(",\"version\":", version)
    }

    /// Writes a price in minor units, like `{"amount":1999,"currency":"EUR"}`, or `null`.
    package mutating func writePrice(_ price: Money?) {
        guard let price else {
            writeLiteral("null")
            return
        }
        writeDecimal("{\"amount\":", price.amount)
        writeText(",\"currency\":", price.currency)
        writeLiteral("}")
    }

    /// Writes a catalogue item as a whole response body.
    package mutating func writeItem(_ view: ItemView) {
        writeEntry(view.item)
        writeLiteral("\n")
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
            writeLiteral("}")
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
        writeText(",\"location\":", location.text)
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
