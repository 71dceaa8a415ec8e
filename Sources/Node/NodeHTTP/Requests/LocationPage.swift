import HTTPCommon
import Ledger
import LedgerQueries

/// Which of an item's locations are asked for: pages in the order of their ids.
struct LocationPage: Equatable, Sendable {
    var size: Int
    /// Those behind it; nil for the first page.
    var after: LocationID?

    /// Reads a page's token, which belongs to one SKU.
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

    /// The token of the page behind `last`.
    static func token(after last: LocationID, of sku: SKU) -> String {
        PageToken(fingerprint: fingerprint(sku), cursor: Array(last.text.utf8)).text
    }

    private static func fingerprint(_ sku: SKU) -> UInt64 {
        var hash = QueryFingerprint(kind: 4)
        hash.add(sku.text)
        return hash.value
    }
}
