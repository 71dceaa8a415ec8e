import Access
import Ledger
import LedgerAPI
import Logging

@testable import Node

/// One test user with a token for each role; the store user's location is `s1`.
struct Staff {
    let tokens = Dictionary(uniqueKeysWithValues: AccessRole.allCases.map { ($0, BearerToken()) })
    /// The role of callers without credentials, if they have one.
    var anonymous: AccessRole?

    /// An authorizer that knows each user by the name `the-ROLE`.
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
                + [anonymous].compactMap { role in
                    role.map { AccessGrant(name: .anonymous, role: $0, locations: [], tokens: []) }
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

    /// Returns the headers of a write by the user with this role, or by an anonymous caller if it is nil.
    func headers(_ role: AccessRole?, key: String = "k-1") -> [String] {
        ["Content-Type: application/json", "Idempotency-Key: \(key)"]
            + (role.flatMap { tokens[$0] }.map { ["Authorization: Bearer \($0.text)"] } ?? [])
    }
}
