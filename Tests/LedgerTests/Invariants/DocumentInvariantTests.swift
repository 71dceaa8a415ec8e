import Ledger
import Testing

/// Tests that the audit detects broken invariants about sales, transfers, offers and batches.
@Suite struct DocumentInvariantTests {
    private typealias Books = InvariantTests.Books

    /// Returns the rows of a valid ledger that has returns, goods in transit, an offer and a batch.
    private func books() throws -> Books {
        var scene = Scene.stocked()
        scene.run(
            .receive(.line(5, .pear)),
            .sell(as: .sale, .line(2), .line(1, .pear)),
            .back(.back(1)),
            .reserve(.first, .line(2)),
            .fulfill(.first, .line(2)),
            .back(of: .reservation(.first), .back(1), as: .damaged),
            .create(.of(3), .of(2, .pear)),
            .ship()
        )
        scene.run(
            .arrive(.haul, .of(1, rejected: 1), .of(0, lost: 1, .pear)),
            .create(as: .other, .of(1)),
            .cancel(.other),
            .mark(.line(1)),
            .writeOff(.line(1)),
            .count(.counted(3, book: 4)),
            .policy(safety: 1, backorders: 2),
            .offer(),
            .batch(.receive(.line(1)), .sell(.line(1)))
        )
        #expect(LedgerAudit.check(scene.state) == [])
        var books = Books()
        scene.state.visit(&books)
        #expect(books.violated() == [])
        return books
    }

    private func row(_ books: Books, _ kind: JournalRow.Kind) throws -> Int {
        try #require(books.journal.firstIndex { $0.kind == kind })
    }

    /// Returns the ledger's rows after `change` has altered the outcome of the first journal row of `kind`.
    private func changed(
        _ kind: JournalRow.Kind,
        _ change: (inout Outcome) -> Void
    ) throws -> Books {
        var books = try books()
        let row = try row(books, kind)
        guard case .request(let id, let digest, let actor, var outcome) = books.journal[row].cause
        else {
            Issue.record("a part of a batch: \(kind)")
            return books
        }
        change(&outcome)
        books.journal[row].cause =
            .request(id, digest: digest, actor: actor, outcome: outcome)
        return books
    }

    @Test
    func
        `invariant 5: the audit detects shipped units that are neither arrived, lost nor in transit`()
        throws
    {
        var books = try books()
        let index = try #require(books.transfers.firstIndex { $0.id == .haul })
        books.transfers[index].lines[0].received += 1
        #expect(books.violated().contains(5))
        books = try self.books()
        books.transfers[index].lines[0].lost = -1
        #expect(books.violated().contains(5))
        books = try self.books()
        books.transfers[index].state = .closed
        #expect(books.violated().contains(5))
        books = try self.books()
        let level = try #require(books.levels.firstIndex { $0.0.incoming > 0 })
        books.levels[level].0.incoming -= 1
        #expect(books.violated().contains(5))
    }

    @Test func `invariant 5: the audit detects a transfer that does not match its movements`()
        throws
    {
        for kind in [.shipTransfer, .receiveTransfer] as [JournalRow.Kind] {
            let books = try changed(kind) { outcome in
                guard var transfer = outcome.transfer else { return }
                transfer.lines[0].shipped -= 1
                outcome = .transfer(transfer)
            }
            #expect(books.violated().contains(5), "\(kind)")
        }
        let books = try changed(.receiveTransfer) { outcome in
            guard var transfer = outcome.transfer else { return }
            transfer.lines[0].rejected -= 1
            transfer.lines[0].received += 1
            outcome = .transfer(transfer)
        }
        #expect(books.violated().contains(5))
    }

    @Test
    func
        `invariant 6: the audit detects a return, transfer or count row with movements of the wrong kind`()
        throws
    {
        let kinds: [(JournalRow.Kind, JournalRow.Kind)] = [
            (.returnGoods, .sell), (.shipTransfer, .receiveTransfer), (.writeOff, .adjust),
            (.receiveTransfer, .shipTransfer), (.markUnavailable, .writeOff), (.count, .setOffer),
            (.markUnavailable, .createTransfer), (.count, .receive), (.receive, .setStockPolicy),
            (.fulfill, .cancelTransfer),
        ]
        for (was, claimed) in kinds {
            var books = try books()
            books.journal[try row(books, was)].kind = claimed
            #expect(books.violated().contains(6), "\(was) as \(claimed)")
        }
        var books = try books()
        books.levels[0].0.onHand += 1
        #expect(books.violated().contains(6))
    }

    @Test
    func `invariant 6: the audit detects a fulfilled quantity that does not match the movements`()
        throws
    {
        let books = try changed(.fulfill) { outcome in
            guard var reservation = outcome.reservation else { return }
            reservation.lines[0].fulfilled -= 1
            outcome = .reservation(reservation)
        }
        #expect(books.violated().contains(6))
    }

    @Test func `invariant 7: the audit detects more units returned than sold`() throws {
        var books = try books()
        books.sales[0].lines[0].returned = 3
        #expect(books.violated().contains(7))
        books = try self.books()
        books.sales[0].lines[1].returned = -1
        #expect(books.violated().contains(7))
        books = try self.books()
        let index = try #require(books.reservations.firstIndex { $0.id == .first })
        books.reservations[index].lines[0].returned = 3
        #expect(books.violated().contains(7))
        books = try changed(.returnGoods) { outcome in
            guard var sale = outcome.sale else { return }
            sale.lines[0].returned += 1
            outcome = .sale(sale)
        }
        #expect(books.violated().contains(7))
    }

    @Test
    func `invariant 4: the audit detects a sale, shipment or marking that takes unavailable stock`()
        throws
    {
        for (was, claimed) in [
            (JournalRow.Kind.adjust, JournalRow.Kind.shipTransfer), (.adjust, .sell),
        ] {
            var scene = Scene.stocked()
            scene.run(.reserve(.first, .line(10)), .adjust(.line(-3)))
            var books = Books()
            scene.state.visit(&books)
            books.journal[try row(books, was)].kind = claimed
            #expect(books.violated().contains(4), "\(claimed)")
        }
        var scene = Scene.stocked()
        scene.run(.policy(backorders: 5), .mark(.line(5)), .reserve(.first, .line(8)))
        var books = Books()
        scene.state.visit(&books)
        #expect(books.violated() == [])
        let reserved = try row(books, .reserve)
        books.journal[reserved].kind = .markUnavailable
        #expect(books.violated().contains(4))
    }

    @Test func `invariant 8: a request id may be reused only after its answer has expired`() throws
    {
        var scene = Scene.stocked()
        scene.send(.receive(.line(1)), id: "again")
        scene.pass(milliseconds: LedgerLimits.answerRetentionMin.rawValue)
        scene.send(.receive(.line(1)), id: "again")
        #expect(LedgerAudit.check(scene.state) == [])
        var books = Books()
        scene.state.visit(&books)
        let last = try #require(books.journal.indices.last)
        let first = books.journal[last - 1].logTime
        books.journal[last].logTime =
            LogTime(microseconds: first.microseconds + 86_400_000_000 - 1)
        #expect(books.violated() == [8])
    }

    @Test
    func
        `invariant 10: the audit detects a sale, transfer, offer or level that differs from the journal`()
        throws
    {
        var books = try books()
        books.sales[0].version += 1
        #expect(books.violated() == [10])
        books = try self.books()
        books.sales = []
        #expect(books.violated() == [10])
        books = try self.books()
        let index = try #require(books.transfers.firstIndex { $0.id == .other })
        books.transfers[index].version += 1
        #expect(books.violated() == [10])
        books = try self.books()
        books.transfers.remove(at: index)
        #expect(books.violated() == [10])
        books = try self.books()
        books.offers[0].0.price = nil
        #expect(books.violated() == [10])
        books = try self.books()
        books.offers = []
        #expect(books.violated() == [10])
        books = try self.books()
        books.levels[0].0.backorderLimit += 1
        #expect(books.violated() == [10])
        books = try self.books()
        books.levels[0].0.version += 1
        #expect(books.violated() == [10])
    }

    @Test func `invariant 10: the audit detects a loss or correction without a reason`() throws {
        for kind in [.markUnavailable, .writeOff, .receiveTransfer] as [JournalRow.Kind] {
            var books = try books()
            books.journal[try row(books, kind)].reason = nil
            #expect(books.violated() == [10], "\(kind)")
        }
    }

    @Test
    func `invariant 10: the audit detects a batch that does not match the rows of its commands`()
        throws
    {
        var books = try books()
        let whole = try row(books, .batch)
        books.journal.remove(at: whole)
        #expect(books.violated().contains(10))
        books = try self.books()
        guard case .part(let id, _, let actor, let outcome) = books.journal[whole - 1].cause else {
            Issue.record("the row before a batch's is a part")
            return
        }
        books.journal[whole - 1].cause = .part(of: id, index: 0, actor: actor, outcome: outcome)
        #expect(books.violated() == [10])
        books = try self.books()
        books.journal[whole - 1].cause = .part(
            of: RequestID(unchecked: "other"),
            index: 1,
            actor: actor,
            outcome: outcome
        )
        #expect(books.violated().contains(10))
        let damaged = try changed(.batch) { outcome in
            guard let parts = outcome.parts else { return }
            outcome = .batch(Array(parts.reversed()))
        }
        #expect(damaged.violated() == [10])
    }

    @Test(arguments: 60...63 as ClosedRange<UInt64>)
    func `invariant 11: two ledgers that apply the same entries have the same digest`(
        seed: UInt64
    ) throws {
        var first = Scene()
        var second = Scene()
        for (step, entry) in try RandomHistory(seed: seed, steps: 200).entries.enumerated() {
            // A dry run must not affect the digest.
            if case .request(let request, _) = entry.content {
                _ = LedgerRules.validate(request, featureVersion: .newest, on: &second.state)
            }
            #expect(first.apply(entry) == second.apply(entry))
            if step % 20 == 0 { #expect(first.state.digest() == second.state.digest()) }
        }
        #expect(first.state.digest() == second.state.digest())
    }
}
