import ConnectSupport
import Foundation
import Ledger
import Testing

@testable import Webhooks

@Suite struct DeliveryTests {
    @Test func `a signature equals one that the reference library accepts`() throws {
        let secret = try #require(SigningSecret("whsec_" + Data(0..<32).base64EncodedString()))
        #expect(
            secret.signature(
                id: "evt_7",
                timestamp: 1_800_000_000,
                body: #"{"type":"stock.changed"}"#
            )
                == "v1,P2UbEkjefm0AcFUu65y8PcXP8Qq2vSKvo+eD0YoO9sQ="
        )
    }

    @Test func `a secret needs its prefix and 24 to 64 bytes`() {
        #expect(SigningSecret(SigningSecret.generate()) != nil)
        #expect(SigningSecret(Data(0..<32).base64EncodedString()) == nil)
        #expect(SigningSecret("whsec_" + Data(0..<23).base64EncodedString()) == nil)
        #expect(SigningSecret("whsec_" + Data(0..<65).base64EncodedString()) == nil)
    }

    @Test func `pauses double up to five minutes, unless the endpoint requests more`() {
        var failure = DeliveryFailure(description: "")
        let pauses = [1, 2, 3, 9, 10, 100_000].map { failure.pause(afterFailures: $0, jitter: 0) }
        #expect(pauses == [1, 2, 4, 256, 300, 300].map { .seconds($0) })
        failure.retryAfter = HTTPTime.pause("900")
        #expect(failure.pause(afterFailures: 1, jitter: 1) == .seconds(900))
        failure.retryAfter = HTTPTime.pause("Fri, 31 Dec 2100 23:59:59 GMT")
        #expect(failure.pause(afterFailures: 1, jitter: 1) == .seconds(3_600))
        #expect(HTTPTime.pause("soon") == nil)
    }

    @Test func `a conflict's events wait until every endpoint has them`() async throws {
        let database = try WebhookDatabase(path: ":memory:")
        let first = ConflictNotice(
            id: "1.2.3",
            openedTime: LogTime(microseconds: 5),
            location: LocationID(unchecked: "north"),
            details: "{}"
        )
        var reopened = first
        reopened.openedTime = LogTime(microseconds: 9)
        for open in [[first], [first], [reopened]] { try await database.recordConflicts(open) }

        let cursor = JournalCursor(cluster: "c", ledger: "l", position: Position(1))
        try await database.save(Webhooks.Progress(journal: cursor, conflictNumber: 3), of: "fast")
        try await database.save(Webhooks.Progress(journal: cursor, conflictNumber: 1), of: "slow")
        try await database.dropConflictEvents(deliveredTo: ["fast", "slow"])
        #expect(
            try await database.conflictEvents(after: 0).map(\.id)
                == ["evt_5_1-2-3_conflict-closed", "evt_9_1-2-3_conflict-opened"]
        )
    }
}
