import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface

/// Writes locations, and an item's availability at each, as JSON.
extension ByteBuffer {
    /// Writes `{"locations":[…],"nextPageToken":…}`, where the token is null on the last page.
    mutating func writeLocations(_ list: LedgerTablePage) {
        guard case .locations(let locations) = list.rows else {
            preconditionFailure("the page must be a list of locations")
        }
        writeList("{\"locations\":", locations) { body, location in
            guard let seen = list.seen[location.id] else { return body.writeLocation(location) }
            body.writeLocation(location, agent: (seen, list.logTime))
        }
        writeText(",\"nextPageToken\":", list.nextPageToken)
        writeStaticString("}\n")
    }

    /// Writes an item's pickup locations: those that sell online and have ever stocked it.
    ///
    /// The list is empty for an archived item.
    mutating func writeLocations(
        of view: ItemView,
        _ page: LocationPage,
        watermark: SalesWatermark?
    ) {
        let levels =
            view.item.state == .active ? view.levels.filter { $0.place.sellsOnline } : []
        let rest =
            page.after.map { last in
                levels.drop { $0.place.location <= last }
            } ?? levels[...]
        let shown = rest.prefix(page.size)
        writeText("{\"sku\":", view.item.sku.text)
        writeList(",\"locations\":", Array(shown)) { $0.writeEntry($1, of: view, watermark) }
        let token = shown.count < rest.count ? shown.last : nil
        writeText(
            ",\"nextPageToken\":",
            token.map { LocationPage.token(after: $0.place.location, of: view.item.sku) }
        )
        writeStaticString("}\n")
    }

    private mutating func writeEntry(
        _ level: LocatedLevel,
        of view: ItemView,
        _ watermark: SalesWatermark?
    ) {
        let place = level.place
        writeText("{\"location\":", place.location.text)
        writeText(",\"name\":", place.name)
        writeText(",\"kind\":", place.kind.word)
        if level.level.incoming > 0 { writeStaticString(",\"incoming\":true") }
        if let day = level.expected { writeText(",\"expected\":", day.description) }
        // The sum increases whenever one of the records behind this entry changes, and only then.
        let version =
            view.item.version &+ level.level.version &+ place.version
            &+ (view.offer(at: place.location)?.version ?? 0)
        writeAvailability(
            Availability(view, at: place.location, watermark: watermark),
            version: version
        )
        writeStaticString("}")
    }
}
