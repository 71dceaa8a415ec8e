import HTTPCommon
import Ledger
import LedgerQueries

/// Selects one page of an item's locations, which are sorted by id.
struct LocationPage: Equatable, Sendable {
    var size: Int
    /// The page starts after this location; nil for the first page.
    var after: LocationID?

    /// Parses a page token, which is valid only for the SKU that it was issued for.
    init(size: Int, token: String?, of sku: SKU) throws(HTTPProblem) {
        self.size = size
        guard let token else { return }
        do throws(PageToken.Flaw) {
            let cursor = try PageToken(token, fingerprint: Self.fingerprint(sku)).cursor
            after = LocationID(String(decoding: cursor, as: UTF8.self))
        } catch {
            throw .invalid("page_token", error.reason)
        }
    }

    /// Returns the token of the page that starts after `last`.
    static func token(after last: LocationID, of sku: SKU) -> String {
        PageToken(fingerprint: fingerprint(sku), cursor: Array(last.text.utf8)).text
    }

    private static func fingerprint(_ sku: SKU) -> UInt64 {
        var hash = QueryFingerprint(kind: 4)
        hash.add(sku.text)
        return hash.value
    }
}
