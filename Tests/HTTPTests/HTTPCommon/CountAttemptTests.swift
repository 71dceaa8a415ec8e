import Bytes
import Counting
import Ledger
import LedgerAPI
import LedgerQueries
import Testing

@testable import HTTPCommon

@Suite struct CountAttemptTests {
    private let document = CountListDocument(
        day: CalendarDate(days: 20_828),
        reason: .soldAfterCount
    )

    @Test func `a token gives its attempt back, and only for its own level`() throws {
        let attempt = CountAttempt(
            document: document,
            book: -3,
            version: .max,
            previousDifference: 7
        )
        let read = try #require(CountAttempt(token: attempt.token(1), 1))
        #expect(
            (read.document, read.book, read.version, read.previousDifference) == (
                document, -3, .max, 7
            )
        )
        #expect(CountAttempt(token: attempt.token(1), 2) == nil)
    }

    @Test func `no token with a valid checksum has numbers that overflow a count`() {
        var random = SplitMix64(seed: 1)
        let words = [
            document.reference.text, "COUNT-2027-13-01-VALUE", "COUNT-", "-", "é", "0", "-1",
            "\(Int64.min)", "\(Int64.max)", "\(UInt64.max)", "\(LedgerLimits.bucketMax)",
        ]
        var accepted = 0
        for round in 0..<3_000 {
            var parts = (0..<3 + round % 3).map { _ in words.randomElement(using: &random) ?? "" }
            if round % 2 == 0 { parts[0] = words[0] }
            let token = PageToken(fingerprint: 1, cursor: Array(parts.joined(separator: " ").utf8))
                .text
            guard let attempt = CountAttempt(token: token, 1) else { continue }
            accepted += 1
            // An overflow would end the process.
            _ = CountTolerance(.piece).accepts(
                LedgerLimits.quantityMax,
                book: attempt.book,
                previousDifference: attempt.previousDifference
            )
            #expect(attempt.book.magnitude <= LedgerLimits.bucketMax)
        }
        #expect(accepted > 10)
    }
}
