import Histories
import Ledger
import Testing

/// Tests histories with commands that the search's model does not know.
@Suite struct UnmodelledTests {
    private func kinds(_ play: Play) -> [HistoryFault.Kind] {
        play.history.check().map(\.kind)
    }

    private static let count = Command.count(
        Count(lines: [
            CountLine(sku: Play.sku, location: Play.store, counted: 7, book: 5)
        ])
    )

    @Test
    func
        `a history with an unmodelled command is undecided by the search, but still checked by replay`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(Self.count, 120...130)
        play.call(.sell(7), 140...150)
        var wrong = play
        play.read(Play.sku, .linearizable, 160...170)
        // The search can't check this history, and reports it as undecided.
        #expect(kinds(play) == [.undecided])
        wrong.call(.receive(1), 160...170) { answer in
            guard case .levels(var views) = answer.outcome else { return }
            views[0].level.onHand += 1
            answer.outcome = .levels(views)
        }
        #expect(kinds(wrong) == [.witnessDiffers, .undecided])
    }

    @Test func `a wrong answer to an unmodelled command is detected by replay`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(Self.count, 120...130) { $0.outcome = .counted(applied: [], outdated: []) }
        #expect(kinds(play) == [.witnessDiffers, .undecided])
    }

    @Test(arguments: [true, false])
    func
        `a history with both an unmodelled command and an unknown outcome is only reported as undecided`(
            isLostOneOfThem: Bool
        )
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.lose(play.request(isLostOneOfThem ? Self.count : .sell(1)), 120...130)
        play.call(isLostOneOfThem ? .sell(1) : Self.count, 140...150)
        #expect(kinds(play) == [.undecided])
    }

    @Test(
        arguments: [
            .sell(Sell(lines: [.line(1)], sale: SaleID(unchecked: "s"))),
            .upsertItem(UpsertItem(sku: Play.sku, title: "T", fields: .title)),
            .upsertLocation(UpsertLocation(id: Play.store, name: "T", fields: .name)),
            .batch(Batch(commands: [.sell(1)])),
            .reserve(
                Reserve(
                    reservation: ReservationID(unchecked: "r"),
                    owner: Owner(kind: .customer, reference: Reference(unchecked: "c")),
                    lines: [.line(1)],
                    ttl: Milliseconds(1_000),
                    mayRequest: true
                )
            ),
        ] as [Command]
    )
    func `a command with an option that the model does not know makes a history undecided`(
        _ command: Command
    ) {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(command, 120...130)
        #expect(kinds(play) == [.undecided])
    }
}
