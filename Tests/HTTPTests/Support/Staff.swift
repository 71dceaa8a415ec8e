import Access
import Ledger
import LedgerAPI
import Logging

@testable import Node

/// Somebody of each role, known by a token; the shop is at `s1`.
struct Staff {
    let tokens = Dictionary(uniqueKeysWithValues: AccessRole.allCases.map { ($0, BearerToken()) })

    /// Lets them in, by the name of `the-` and their role.
    var authorizer: Authorizer {
        let book = GrantTable()
        book.take(
            all: tokens.map { role, token in
                AccessGrant(
                    name: Ledger.Actor(unchecked: "the-\(role)"),
                    role: role,
                    locations: role == .store ? ["s1"] : [],
                    tokens: [token.digest]
                )
            }
        )
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        return Authorizer(book, logger: logger) {
            nil
        } certificateName: { _ in
            nil
        }
    }

    /// The headers of a write by somebody of a role, or by nobody who is known.
    func headers(_ role: AccessRole?, key: String = "k-1") -> [String] {
        ["Content-Type: application/json", "Idempotency-Key: \(key)"]
            + (role.flatMap { tokens[$0] }.map { ["Authorization: Bearer \($0.text)"] } ?? [])
    }
}
