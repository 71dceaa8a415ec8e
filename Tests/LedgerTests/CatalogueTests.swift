import Ledger
import Testing

@Suite struct CatalogueTests {
    @Test func `an item is created with the next key and version 1, then edited`() throws {
        var scene = Scene()
        #expect(scene.send(.item(.apple, expected: 0)).outcome == .version(1))
        #expect(scene.changes.items == [ItemKey(1)])
        #expect(scene.send(.item(.pear)).outcome == .version(1))
        #expect(scene.changes.items == [ItemKey(2)])
        #expect(scene.send(.item(.apple, expected: 1)).outcome == .version(2))
        #expect(scene.changes.items == [ItemKey(1)])
        #expect(scene.state.header.lastItemKey == 2)
        let item = try #require(scene.state.item(ItemKey(1)))
        #expect(item.sku == .apple)
        #expect(item.version == 2)
        #expect(scene.state.journal.last?.document == Reference(unchecked: "apple"))
    }

    @Test func `an item's attributes are sorted by the bytes of their names`() throws {
        var scene = Scene()
        let names = ["size", "colour", "é", "e\u{301}", "Z"]
        scene.run(
            .upsertItem(
                UpsertItem(
                    sku: .apple,
                    title: "Apple",
                    attributes: names.map { Attribute(name: $0, value: $0) }
                )
            )
        )
        let item = try #require(scene.state.item(ItemKey(1)))
        #expect(
            item.attributes.map { Array($0.name.utf8) }
                == ["Z", "colour", "e\u{301}", "size", "é"].map { Array($0.utf8) }
        )
    }

    @Test(
        arguments: [
            ("https://shop.example/tea.png", .oldestWritten),
            ("/assets/sample/tea.svg", .fourthRelease),
            ("/assets/", nil), ("/t/e/tea.png", nil), ("//shop.example/assets/tea.png", nil),
        ] as [(String, FeatureVersion?)]
    )
    func `an image may be a file of the nodes, once all of them accept that`(
        image: String,
        needed: FeatureVersion?
    ) {
        var edit = UpsertItem(sku: .apple, title: "Apple")
        edit.image = image
        var scene = Scene()
        let isAccepted = scene.send(edit.command).outcome == .version(1)
        #expect((isAccepted ? edit.command.featureVersion : nil) == needed)
    }

    @Test func `a location is created with the next key and version 1, then edited`() throws {
        var scene = Scene()
        #expect(scene.send(.location(.north, expected: 0)).outcome == .version(1))
        #expect(scene.changes.locations == [LocationKey(1)])
        #expect(scene.send(.location(.south)).outcome == .version(1))
        #expect(
            scene.send(.location(.north, state: .draining, expected: 1)).outcome == .version(2)
        )
        let location = try #require(scene.state.location(LocationKey(1)))
        #expect(location.state == .draining)
        #expect(scene.state.header.lastLocationKey == 2)
    }

    @Test func `an item or location without stock can be archived or closed, and reactivated`() {
        var scene = Scene.stocked()
        scene.run(.sell(.line(10)), .item(.apple, state: .archived))
        scene.run(.location(.north, state: .closed))
        #expect(scene.send(.receive(.line(1))).outcome == .refused(.locationClosed(.north)))
        scene.run(.location(.north))
        #expect(scene.send(.receive(.line(1))).outcome == .refused(.itemArchived(.apple)))
        scene.run(.item(.apple), .receive(.line(1)))
        #expect(scene.level().onHand == 1)
    }

    @Test func `a new item or location is refused when the catalogue is full`() {
        var scene = Scene.stocked()
        scene.state.header.lastItemKey = LedgerLimits.itemsMax
        scene.state.header.lastLocationKey = LedgerLimits.locationsMax
        guard case .malformed(let item)? = scene.send(.item(.unknown)).outcome.refusal,
            case .malformed(let place)? = scene.send(.location(.unknown)).outcome.refusal
        else {
            Issue.record("a full catalogue must refuse new items and locations")
            return
        }
        #expect(item.field == "sku")
        #expect(place.field == "id")
        #expect(scene.send(.item(.apple)).outcome == .version(2))
    }
}
