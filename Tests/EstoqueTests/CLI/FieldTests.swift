import ArgumentParser
import Ledger
import LedgerAPI
import LedgerDatabase
import TestSupport
import Testing

@testable import CLI

/// Tests that catch a new field of an item, location or offer that some encoding or command has missed.
@Suite struct `Each field of the catalogue` {
    /// Valid values for the text fields that have a syntax of their own.
    private static let texts = [
        "coordinates": "-23.5505,-46.6333", "time_zone": "America/Sao_Paulo",
        "opening_hours": "Mo-Fr 09:00-19:00",
        "scale_labels": "20IIIIIWWWWWC 2IIIII0PPPPPC", "tax_id": "11222333000181", "unit": "kg",
        "scale_code": "0042",
    ]

    /// Returns an entity in which every field has a non-default value.
    private static func filled<Thing: Entity>() -> Thing { filled(blank("x")) }

    private static func blank<Thing: Entity>(_ name: String) -> Thing {
        Thing(blank: Thing.Identity(unchecked: name))
    }

    private static func blankOffer(_ name: String) -> Offer {
        Offer(blank: SKU(unchecked: name), at: LocationID(unchecked: name))
    }

    private static func filled<Thing: FieldOwner>(_ blank: Thing) -> Thing {
        var thing = blank
        for field in Thing.fields {
            switch field.shape {
            case .text(let path):
                thing[path] = texts[field.name] ?? "https://shop.example/\(field.name)"
            case .codes(let path):
                thing[path] = ["z-\(field.name)=6", "a-\(field.name)=12"]
            case .attributes(let path): thing[path] = [Attribute(name: "a", value: "b")]
            case .options(let path):
                thing[path] = [
                    Attribute(name: "Size", value: "M"), Attribute(name: "Colour", value: "a=b"),
                ]
            case .price(let path): thing[path] = Money(amount: 250, currency: "EUR")
            case .ownPrice(let path): thing[path] = Money(amount: 220, currency: "EUR")
            case .number(let path): thing[path] = field.isLater ? 3 : -7
            case .flag(let path): thing[path].toggle()
            case .choice(let path, _): thing[path] = 2
            }
        }
        return thing
    }

    private let itemEdit = UpsertItem(values: filled())
    private let locationEdit = UpsertLocation(values: filled())
    private var item: Item { itemEdit.edited(nil) }
    private var location: Location { locationEdit.edited(nil) }

    private let offerEdit = SetOffer(values: filled(blankOffer("offered")))
    private var offer: Offer {
        var offer = offerEdit.values
        offer.version = 1
        return offer
    }

    private var entries: [LedgerEntry] {
        // The offer needs its own item, because the filled item is archived and so can't have one.
        let offered: [Command] = [
            .upsertItem(UpsertItem(sku: offer.sku, title: "Offered")),
            .upsertLocation(UpsertLocation(id: offer.location, name: "Offered")),
            .setOffer(offerEdit),
        ]
        return ([itemEdit.command, locationEdit.command] + offered).enumerated().map {
            let request = Request(
                id: RequestID(unchecked: "q\($0)"),
                actor: Actor(unchecked: "t"),
                command: $1
            )
            return .request(request, stamp: LogTime(microseconds: 1))
        }
    }

    @Test
    func
        `every property of an item, location or offer is in its list of fields, with its own mask bit`()
    {
        func check<Thing: FieldOwner>(_ thing: Thing, _ blank: Thing) {
            let blank = Mirror(reflecting: blank).children
            // Only a rename or a change of unit sets these, and no edit does.
            let history = ["aliases", "originalSKU", "unitChanges"]
            for (one, other) in zip(Mirror(reflecting: thing).children, blank)
            where !history.contains(one.label ?? "") {
                #expect(
                    "\(one.value)" != "\(other.value)",
                    "\(Thing.self).fields lacks \(one.label ?? "")"
                )
            }
            #expect(Thing.fields.map(\.mask.bits) == Thing.fields.indices.map { 1 << $0 })
        }
        check(item, Self.blank("y"))
        check(location, Self.blank("y"))
        check(offer, Self.blankOffer("y"))
    }

    @Test func `an offer gets no new field without a new version of its record format`() {
        #expect(Offer.newestFormat > 1 || Offer.fields.map(\.name) == ["price", "attributes"])
    }

    @Test
    func `every catalogue field survives a round trip through the binary encoding and protobuf`()
        throws
    {
        func check<Record: LedgerRecord>(_ record: Record) throws {
            var bytes: [UInt8] = []
            record.encode(into: &bytes)
            let decoded = try Record.decode(bytes.span.bytes)
            #expect(decoded == record)
        }
        try check(item)
        try check(location)
        try check(offer)
        #expect(Offer(ProtoOffer(offer)) == offer)
        #expect(Item(ProtoItem(item)) == item)
        #expect(Location(ProtoLocation(location)) == location)
        for entry in entries {
            var bytes: [UInt8] = []
            entry.encode(into: &bytes)
            let decoded = try LedgerEntry.decode(bytes.span.bytes)
            #expect(decoded == entry)
        }
    }

    @Test func `every catalogue field survives a round trip through the database`() throws {
        let directory = try TemporaryDirectory()
        let file = DatabaseFile(path: directory.path("ledger.sqlite"), cluster: "test")
        var (state, changes) = (try file.openState(), LedgerChanges())
        for (number, entry) in zip(UInt64(1)..., entries) {
            _ = try LedgerRules.apply(entry, at: Position(number), to: &state, changes: &changes)
        }
        try file.openWriter().write([state.seal(term: 1, membership: [])])
        state = try file.openState()
        #expect(try state.item(ItemKey(1)) == item)
        #expect(try state.location(LocationKey(1)) == location)
        #expect(try state.offer(LevelKey(location: LocationKey(2), item: ItemKey(2))) == offer)
    }

    @Test func `every location field that was added later has an option in location edit`() {
        for field in Location.fields where field.isLater {
            #expect(
                LocationEdit.helpMessage().contains("--\(field.name.replacing("_", with: "-"))")
            )
        }
    }

    @Test func `every item field that was added later has a flag in item edit`() {
        for field in Item.fields where field.isLater {
            #expect(
                ItemEdit.helpMessage().contains(
                    "--\(field.name.dropLast().replacing("_", with: "-"))"
                )
            )
        }
    }
}
