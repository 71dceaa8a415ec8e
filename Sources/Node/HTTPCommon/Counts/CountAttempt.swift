import Ledger
import LedgerAPI
import LedgerQueries

/// One person's count of one item of a list, from the moment at which it begins.
///
/// The counter holds it as an opaque token, so the server stores nothing and shows no number. The token is no secret:
/// whoever may count may also read the stock, and book any count.
struct CountAttempt {
    var document: CountListDocument
    /// The stock on hand when the attempt began, and the level's version then.
    var book: Quantity
    var version: UInt64
    /// The difference that the attempt before this one found.
    var previousDifference: Quantity?

    /// Ties a token to its level and to the unit in which it is counted.
    static func fingerprint(_ sku: SKU, at location: LocationID, in measure: Measure) -> UInt64 {
        var hash = QueryFingerprint(kind: 7)
        hash.add("\(location) \(measure.unit) \(measure.decimals) \(sku)")
        return hash.value
    }

    func token(_ fingerprint: UInt64) -> String {
        let numbers = ["\(book)", "\(version)", previousDifference.map { "\($0)" } ?? "-"]
        let text = ([document.reference.text] + numbers).joined(separator: " ")
        return PageToken(fingerprint: fingerprint, cursor: Array(text.utf8)).text
    }
}

extension CountAttempt {
    init(_ document: CountListDocument, at level: StockLevel) {
        self.init(document: document, book: level.onHand, version: level.version)
    }

    init?(token: String, _ fingerprint: UInt64) {
        guard let cursor = try? PageToken(token, fingerprint: fingerprint).cursor else {
            return nil
        }
        let words = String(decoding: cursor, as: UTF8.self).split(separator: " ").map(String.init)
        guard words.count == 4, let document = CountListDocument(Reference(words[0])),
            let book = Quantity(words[1]), let version = UInt64(words[2])
        else { return nil }
        let previous = Quantity(words[3])
        guard max(book.magnitude, (previous ?? 0).magnitude / 2) <= LedgerLimits.bucketMax else {
            return nil
        }
        self.init(document: document, book: book, version: version, previousDifference: previous)
    }
}
