import Ledger
import Testing

@Suite struct RecipientTests {
    private var scene = Scene.shop()
    private let confirm = Command.confirm(Confirm(reservation: .first, recipient: .ana))
    private let erase = Command.eraseRecipients(EraseRecipients(orders: [.first, .third]))

    private func rowsWithText(_ scene: Scene) -> Int {
        scene.state.journal.count { $0.encoded.contains("Quillon".utf8) }
    }

    @Test(arguments: [true, false])
    mutating func `invariant 14: a recipient's text goes to the state, and into no row or answer`(
        inBatch: Bool
    ) throws {
        scene.run(.reserve(.first, .line(2)))
        #expect(!scene.send(inBatch ? .batch(confirm) : confirm).encoded.contains("Quillon".utf8))
        #expect(scene.changes.recipients == [RecipientChange(order: .first, recipient: .ana)])
        scene.run(.markPaid(.first), .fulfill(.first, .line(1)))
        #expect(scene.state.closeTime(ofOrder: .first) == nil)
        let closed = scene.send(.forceRelease(.first)).logTime
        scene.run(.back(of: .reservation(.first), .back(1)))
        #expect(
            scene.state.recipient(of: .first) == .ana
                && scene.state.closeTime(ofOrder: .first) == closed
        )
        #expect(try scene.reservation(.first).recipient == Recipient(redactedForDelivery: true))
        #expect(rowsWithText(scene) == 0)
        try scene.expectSoundJournal()
    }

    @Test
    mutating func
        `invariant 14: the audit reports a row that has both prices and a recipient's text`() throws
    {
        scene.run(.reserve(.first, .line(2)), confirm)
        let row = try #require(scene.state.journal.last).replacingRecipients { _ in .ana }
        #expect(row.violations().map(\.invariant) == [14])
    }

    @Test mutating func `a refused batch and a dry run store no recipient`() {
        scene.run(.reserve(.first, .line(2)))
        #expect(
            !LedgerRules.validate(Request(confirm), featureVersion: .newest, on: &scene.state)
                .outcome
                .isRefusal
        )
        #expect(scene.send(.batch(confirm, confirm)).outcome.isRefusal)
        #expect(scene.state.recipient(of: .first) == nil && scene.changes.recipients == [])
    }

    @Test mutating func `erasing removes the chosen recipients and changes no order`() throws {
        scene.run(
            .reserve(.first, .line(1)),
            confirm,
            .reserve(.second, .line(1)),
            .confirm(Confirm(reservation: .second, recipient: .ana))
        )
        let orders = scene.state.digest().reservations
        let answer = scene.send(erase)
        #expect(
            answer.outcome == .erased([.first, .third])
                && scene.state.lastErasure() == answer.position
        )
        #expect(
            scene.changes.recipients.map(\.recipient) == [nil, nil]
                && scene.state.digest().reservations == orders
        )
        #expect(
            scene.state.recipient(of: .first) == nil && scene.state.recipient(of: .second) == .ana
        )
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    mutating func
        `an older order is redacted when it is next written, and an erased one stays erased`(
            isErased: Bool
        ) throws
    {
        scene.featureVersion = .first
        scene.run(.reserve(.first, .line(1)), confirm)
        scene.featureVersion = .newest
        if isErased { scene.run(erase) }
        scene.run(.fulfill(.first))
        #expect(
            rowsWithText(scene) == 1 && scene.state.recipient(of: .first) == (isErased ? nil : .ana)
        )
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `invariant 11: nodes agree whether or not they have redacted their older rows`()
        throws
    {
        scene.featureVersion = .first
        scene.run(.reserve(.first, .line(2)), .batch(confirm))
        scene.featureVersion = .newest
        var moved = scene
        let order = try scene.reservation(.first)
        moved.state.setReservation(order.redacted, previous: order)
        #expect(moved.state.digest() != scene.state.digest())
        #expect(
            moved.state.digest(redactingRecipients: true)
                == scene.state.digest(redactingRecipients: true)
        )
        #expect(moved.send(.fulfill(.first)) == scene.send(.fulfill(.first)))

        var (asStored, rewritten) = (LedgerDigester(redactingRecipients: true), LedgerDigester())
        for row in scene.state.journal {
            let bytes = row.encoded
            asStored.visit(encodedRow: bytes.span.bytes)
            rewritten.visit(row.redacted)
            #expect(!row.redacted.encoded.contains("Quillon".utf8))
        }
        #expect(asStored.finalize() == rewritten.finalize())
    }

    @Test(arguments: [true, false])
    mutating func
        `a repeated confirmation gets a redacted answer, also across the change of feature version`(
            wasNewest: Bool
        )
    {
        scene.featureVersion = wasNewest ? .newest : .first
        scene.run(.reserve(.first, .line(1)))
        let first = scene.send(confirm, id: "confirm")
        scene.featureVersion = .newest
        let again = scene.send(confirm, id: "confirm")
        #expect(again.replayed && again.outcome == first.outcome.redacted)
        let other = Confirm(
            reservation: .first,
            recipient: Recipient(name: "Bo", contact: "1", address: "Rua 2")
        )
        #expect(
            scene.send(.confirm(other), id: "confirm").outcome.refusal?.reason
                == .idempotencyKeyReused
        )
    }

    @Test mutating func `the digest in the journal can't confirm a guess of the recipient`() {
        scene.run(.reserve(.first, .line(1)))
        let digests = (0..<40).compactMap { number -> UInt64? in
            var scene = scene
            scene.run(
                .confirm(
                    Confirm(
                        reservation: .first,
                        recipient: Recipient(name: "Ana", contact: "\(number)")
                    )
                )
            )
            guard case .request(_, let digest, _, _)? = scene.state.journal.last?.cause else {
                return nil
            }
            return digest
        }
        #expect(Set(digests.map { $0 >> 8 }).count == 1 && Set(digests).count > 30)
    }

    @Test func `a copy of a retired order carries no recipient into the log or the journal`() throws
    {
        var old = Scene.stocked()
        old.run(.reserve(.first, .line(1)), confirm, .fulfill(.first))
        let copy = DocumentSnapshot(
            .reservation(try old.reservation(.first)),
            asOf: old.state.header.logTime
        )
        #expect(!copy.document.redacted.outcome.encoded.contains("Quillon".utf8))
        var (scene, request) = (scene, Request(.back(of: .reservation(.first), .back(1))))
        request.copies = [copy]
        #expect(!scene.send(request).outcome.isRefusal && rowsWithText(scene) == 0)
    }
}
