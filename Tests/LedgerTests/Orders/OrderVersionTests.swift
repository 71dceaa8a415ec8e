import Ledger
import Testing

@Suite struct OrderVersionTests {
    private static let expected = [LinePrice(sku: .apple, location: .north, price: nil)]
    private static let commands: [Command] = [
        .confirm(Confirm(reservation: .first, expectedPrices: expected)),
        .fulfill(Fulfill(reservation: .first, releasesRest: true)),
        .release(Release(reservation: .first, ifOverdue: true)),
        .refund(nil, for: .back(1), id: "back-1"),
        .refund(1, for: .back(1)),
        .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 0, recipientDays: 0)),
        .eraseRecipients(EraseRecipients(orders: [.first])),
        submitting(.paidPickUp(1)),
        submitting(Fact(command: .refund(nil, for: .back(1), id: "back-1"), payment: .cash(1))),
    ]

    private static func submitting(_ fact: Fact) -> Command {
        var chain = Chain()
        return chain.submit(fact)
    }

    @Test(arguments: commands)
    func `a new field needs the newest feature version, whatever else the request has`(
        command: Command
    ) {
        var request = Request(command)
        #expect(request.level == .thirdRelease)
        request.movesUnchangedLines = true
        request.copies = [
            DocumentSnapshot(
                .sale(Sale(id: .sale, lines: [], version: 1)),
                asOf: LogTime(microseconds: 0)
            )
        ]
        #expect(request.level == .thirdRelease)
    }

    @Test func `a released agent's paid sale and refund need no newer feature version`() {
        for fact in [Fact.paidSale(1), Fact(command: .back(.back(1)), payment: .cash(1))] {
            #expect(Request(Self.submitting(fact)).level == .shops)
        }
    }

    @Test func `only an admin may erase recipients or change the order policy`() {
        let policy = Command.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 1))
        for command in [policy, .eraseRecipients(EraseRecipients(orders: [.first]))] {
            let allowed = AccessRole.allCases.filter { role in
                AccessGrant(name: .anonymous, role: role, locations: [.north], tokens: [])
                    .reachToCheck(of: command) != nil
            }
            #expect(allowed == [.admin])
        }
    }
}
