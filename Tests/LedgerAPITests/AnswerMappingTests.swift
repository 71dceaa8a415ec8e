import Ledger
import LedgerAPI
import SwiftProtobuf
import Testing

@Suite struct AnswerMappingTests {
    @Test(arguments: Samples.outcomes, [true, false])
    func `an answer round-trips through protobuf, both plain and tagged`(
        outcome: Outcome,
        replayed: Bool
    ) throws {
        let answer = Samples.answer(outcome, replayed: replayed)
        let unary: [UInt8] = ProtoAnswer(answer).wireBytes
        #expect(Answer(try ProtoAnswer(serializedBytes: unary)) == answer)
        let tagged: [UInt8] = ProtoTaggedAnswer(tag: .max, .answered(answer)).wireBytes
        let message = try ProtoTaggedAnswer(serializedBytes: tagged)
        #expect(message.tag == .max)
        #expect(CommandResult(message) == .answered(answer))
    }

    @Test func `items, locations and stock levels round-trip through protobuf`() throws {
        #expect(Item(ProtoItem(Samples.item)) == Samples.item)
        #expect(Location(ProtoLocation(Samples.location)) == Samples.location)
        for level in Samples.levels { #expect(LevelView(ProtoStockLevel(level)) == level) }
    }

    @Test(arguments: [Item.State.active, .archived])
    func `every item state round-trips through protobuf`(state: Item.State) {
        var item = Samples.item
        item.state = state
        #expect(Item(ProtoItem(item)) == item)
    }

    @Test(
        arguments: [Location.Kind.store, .warehouse],
        [Location.State.active, .draining, .closed]
    )
    func `every location kind and state round-trips through protobuf`(
        kind: Location.Kind,
        state: Location.State
    ) {
        var location = Samples.location
        location.kind = kind
        location.state = state
        #expect(Location(ProtoLocation(location)) == location)
    }

    @Test(arguments: [Owner.Kind.customer, .store, .order])
    func `every owner kind round-trips through protobuf`(kind: Owner.Kind) {
        let owner = Owner(kind: kind, reference: Samples.document)
        #expect(Owner(ProtoOwner(owner)) == owner)
    }

    @Test func `a stock level's message includes the derived available quantities`() {
        let level = ProtoStockLevel(Samples.levels[0])
        #expect(level.available == -14)
        #expect(level.availableOnline == -21)
    }

    @Test func `an empty or invalid answer message decodes to nil`() {
        #expect(Answer(ProtoAnswer()) == nil)
        #expect(CommandResult(ProtoTaggedAnswer()) == nil)
        var answer = ProtoAnswer(Samples.answer(.reservation(Samples.held())))
        answer.reservation.state = .UNRECOGNIZED(77)
        #expect(Answer(answer) == nil)
        answer.reservation.state = .held
        #expect(Answer(answer) != nil)
        answer.reservation.lines[0].sku = " not one"
        #expect(Answer(answer) == nil)
        var levels = ProtoAnswer(Samples.answer(.levels(Samples.levels)))
        levels.levels.levels[1].locationID = ""
        #expect(Answer(levels) == nil)
    }
}
