import HTTPCommon
import HTTPSupport
import Ledger
import LedgerQueries
import NIOCore
import NodeInterface

/// Locations as JSON, and what an item has at each.
extension ByteBuffer {
    /// `{"locations":[…],"nextPageToken":…}`; null behind the last page.
    mutating func writeLocations(_ list: LedgerTablePage) {
        guard case .locations(let locations) = list.rows else {
            preconditionFailure("locations were asked for")
        }
        writeList("{\"locations\":", locations) { body, location in
            guard let seen = list.seen[location.id] else { return body.writeLocation(location) }
            body.writeLocation(location, agent: (seen, list.logTime))
        }
        writeText(",\"nextPageToken\":", list.nextPageToken)
        writeStaticString("}\n")
    }

    /// Where customers may pick an item up: the locations that sell online and have it, or had it.
    ///
    /// What isn't sold any more is to be had nowhere.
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
        // It rises with whatever is told here, and with nothing else.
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
