import Foundation
import Ledger
import LedgerClient
import Testing

@testable import Lab
@testable import ProcessSupport

@Suite(.serialized) struct DemoTests {
    // MARK: Texts

    @Test(arguments: [(0, "0"), (999, "999"), (1_000, "1,000"), (-1_234_567, "-1,234,567")])
    func `the demo groups the digits of numbers in thousands`(value: Int, text: String) {
        #expect(DemoText.number(value) == text)
    }

    @Test(arguments: [
        (Duration.zero, "0:00.0"), (.milliseconds(65_390), "1:05.3"), (.seconds(3_600), "60:00.0"),
    ])
    func `the demo formats times as minutes and seconds`(duration: Duration, text: String) {
        #expect(DemoText.clock(duration) == text)
    }

    @Test func `the rate meter reports the rate of the last few seconds`() {
        var rate = RateMeter()
        #expect(rate.perSecond == 0)
        for tenths in 0...100 {
            // A hundred per second for five seconds, and then ten per second.
            let count = tenths <= 50 ? tenths * 10 : 500 + (tenths - 50)
            rate.note(count, at: .milliseconds(tenths * 100))
        }
        #expect((9...11).contains(rate.perSecond))
    }

    // MARK: Books

    private static let levelKey = DemoLevelKey(
        sku: DemoCatalogue.products[0].sku,
        location: DemoCatalogue.shops[0].id
    )

    private func lines(_ quantity: Quantity) -> [StockLine] {
        [StockLine(sku: Self.levelKey.sku, location: Self.levelKey.location, quantity: quantity)]
    }

    private func reserve(_ id: ReservationID, _ quantity: Quantity) -> Command {
        .reserve(
            Reserve(
                reservation: id,
                owner: Owner(kind: .customer, reference: Reference(unchecked: "c")),
                lines: lines(quantity),
                ttl: Milliseconds(1_000)
            )
        )
    }

    private func note(
        _ records: DemoRecords,
        _ command: Command,
        _ outcome: Outcome = .version(1),
        at time: LogTime = LogTime(microseconds: 1)
    ) {
        let request = Request(id: .mint(), actor: LoadNames.actor, command: command)
        records.record(request, Answer(position: Position(1), logTime: time, outcome: outcome))
    }

    @Test func `the demo derives its expected stock levels from the ledger's answers`() {
        let records = DemoRecords()
        let (bought, released, abandoned, late) = (
            ReservationID.mint(), ReservationID.mint(), ReservationID.mint(), ReservationID.mint()
        )
        note(records, .receive(Receive(lines: lines(100), document: nil)))
        note(records, .sell(Sell(lines: lines(5), document: nil)))
        note(records, reserve(bought, 10))
        note(records, reserve(released, 20))
        note(records, reserve(abandoned, 30))
        note(records, reserve(late, 7))
        #expect(
            records.expectedLevels[Self.levelKey] == DemoRecords.Expected(onHand: 95, reserved: 67)
        )
        #expect(records.available(Self.levelKey) == 28)

        note(records, .fulfill(Fulfill(reservation: bought, lines: [])))
        note(records, .release(Release(reservation: released, lines: [], reason: nil)))
        records.abandon(abandoned)
        note(
            records,
            .confirm(Confirm(reservation: late, order: nil)),
            .refused(.reservationExpired(late))
        )
        let refusal = Refusal.insufficientStock([])
        note(records, .sell(Sell(lines: lines(1_000), document: nil)), .refused(refusal))
        #expect(
            records.expectedLevels[Self.levelKey] == DemoRecords.Expected(onHand: 85, reserved: 0)
        )
        #expect(records.count == 10)
        #expect(records.entries.count == 10)
    }

    @Test func `a long demo keeps only a sample of its answers, but counts all of them`() {
        let records = DemoRecords(entriesMax: 10)
        for _ in 0..<1_000 { note(records, .receive(Receive(lines: lines(1), document: nil))) }
        #expect(records.count == 1_000)
        #expect(records.entries.count == 10)
        #expect(records.expectedLevels[Self.levelKey]?.onHand == 1_000)
    }

    // MARK: The check

    @Test func `the demo's check passes on true records, and detects a sale that the ledger lacks`()
        async throws
    {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            let records = DemoRecords()
            let scoreboard = Scoreboard(nodes: 1)
            let client = EstoqueClient(nodes: cluster.rpcAddresses, actor: LoadNames.actor)
            let till = Till(
                shop: Self.levelKey.location,
                client: client,
                records: records,
                scoreboard: scoreboard,
                pauseMax: .milliseconds(1)
            )
            for command in DemoCatalogue.commands {
                #expect(await till.submit(command, counting: nil))
            }
            await withTaskGroup { group in
                group.addTask { await till.run() }
                group.addTask {
                    await scoreboard.pause(for: .milliseconds(700))
                    scoreboard.end()
                }
            }
            await client.close()
            #expect(scoreboard.current[.held] > 0)
            let check = DemoCheck(cluster: cluster, records: records)
            let findings = await check.run()
            #expect(findings.map(\.isGood) == [true, true, true, true], "\(findings)")

            // Record a sale that was never sent to the ledger.
            let time = try #require(records.entries.last?.answer.logTime)
            note(records, .sell(Sell(lines: lines(1), document: nil)), at: time)
            let wrong = await check.run()
            #expect(wrong.first { $0.title == "answers" }?.isGood == false)
        }
    }

    @Test func `the demo runs to its end and its final check passes`() async throws {
        try await LocalRig.withDirectory { directory in
            let output = directory.path + "/out"
            let child = try ChildProcess.start(
                LocalRig.program,
                ["demo", "--duration", "3s"],
                environment: ["SWIFT_BACKTRACE": "enable=no"],
                output: output
            )
            let hasEnded = await child.waitForExit(within: .seconds(60))
            await child.stop(within: .seconds(5))
            let text = try String(contentsOfFile: output, encoding: .utf8)
            #expect(hasEnded)
            #expect(child.exitCode == 0, "\(text)")
            #expect(text.contains("killed with SIGKILL"))
            #expect(text.contains("is back, caught up"))
            #expect(text.contains("faro is cut off"))
            #expect(text.contains("faro is connected again"))
            #expect(text.contains("faro has synced its offline sales"))
            #expect(text.contains("ok  tills"))
            #expect(text.contains("ok  facts"))
            #expect(text.contains("The books balance."))
            #expect(text.contains(/is at http:\/\/127\.0\.0\.1:\d+\/office\n/))
            #expect(text.matches(of: /http:\/\/127\.0\.0\.1:\d+\n/).count == 3)
            // The output isn't a terminal, so it must have no control sequences.
            #expect(!text.contains("\u{1B}"))
        }
    }
}
