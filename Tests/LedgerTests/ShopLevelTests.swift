import Ledger
import Testing

@Suite struct `Rules added by the shops feature version` {
    private static func commands(isNew: Bool) -> [Command] {
        let (sku, place, word) = (
            SKU(unchecked: "tea"), LocationID(unchecked: "shop"), Reference(unchecked: "x")
        )
        let lines = [StockLine(sku: sku, location: place, quantity: 1)]
        let part = Payment.Part(label: word, amount: 7)
        let payment = Payment(
            receipt: word,
            currency: "EUR",
            tenders: [part, part],
            change: 2,
            discounts: [part]
        )
        let fact = Fact(
            command: .sell(Sell(lines: lines)),
            rightsEpoch: .max,
            payment: isNew ? payment : nil
        )
        let told = SubmittedFact(
            hash: .start,
            claimedTime: LogTime(microseconds: 1),
            content: .known(fact)
        )
        var item = UpsertItem(sku: sku, title: "", fields: .barcodes)
        item.addsCodes = isNew
        var location = UpsertLocation(id: place, name: "")
        location.quantityBound = isNew ? 9 : 0
        return [
            item.command, location.command,
            .receive(Receive(lines: lines, really: isNew)),
            .batch(Batch(commands: [.adjust(Adjust(lines: lines, reason: word, really: isNew))])),
            .count(Count(lines: [], really: isNew)),
            .submitFacts(
                SubmitFacts(
                    location: place,
                    epoch: 1,
                    firstSequence: 1,
                    previousHash: .start,
                    facts: [told]
                )
            ),
        ]
    }

    @Test(arguments: [false, true])
    func
        `a command survives encoding, with and without those fields`(
            isNew: Bool
        ) throws
    {
        for command in Self.commands(isNew: isNew) {
            let request = Request(
                id: RequestID(unchecked: "r"),
                actor: Actor(unchecked: "a"),
                command: command
            )
            let entry = LedgerEntry.request(request, stamp: LogTime(microseconds: 1))
            var bytes: [UInt8] = []
            entry.encode(into: &bytes)
            let decoded = try LedgerEntry.decode(bytes.span.bytes)
            #expect(decoded == entry)
        }
    }

    @Test func `a store may add barcodes to an item, but may change nothing else of it`() {
        var edit = UpsertItem(sku: SKU(unchecked: "tea"), title: "", fields: .barcodes)
        #expect(edit.command.reach == nil)
        edit.addsCodes = true
        #expect(edit.command.reach == [])
        for fields in [[], [.barcodes, .price]] as [UpsertItem.Fields] {
            edit.fields = fields
            #expect(edit.command.reach == nil)
        }
    }
}
