import HTTPCommon
import HTTPSupport
import Ledger
package import LedgerAPI
import NIOHTTP1

/// The authenticated user of the import page, on a node that enforces roles.
package struct ImportCaller: Sendable {
    /// The name of the user's grant.
    package let name: String
    /// Whether the user is an admin, who sees everybody's imports.
    package let isAdmin: Bool
    /// The user's token, which the import sends with its commands.
    package let token: BearerToken
}

extension StaffCall {
    /// Returns the caller of an import, or nil if access control is off; each row is authorized separately later.
    ///
    /// A certificate isn't enough, because an import must pass a token on to the ledger.
    func importCaller() throws(HTTPProblem) -> ImportCaller? {
        guard let grant else { return nil }
        try checkAllows(.imports)
        let token = HTTPCaller.authorization(of: request, or: .node)
            .flatMap { BearerToken(authorization: $0) }
        guard let token else { throw .tokenRequired }
        return ImportCaller(name: grant.name.text, isAdmin: grant.role == .admin, token: token)
    }
}
