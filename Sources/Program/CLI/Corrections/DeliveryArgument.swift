import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The argument that names a delivery without a purchase order, or an opening cost.
///
/// An entry's number needs a prefix, because many documents are plain numbers too.
enum DeliveryArgument {
    case document(Reference)
    case entry(UInt64)

    static let help =
        "The delivery's document, or entry:NUMBER with the ENTRY that 'estoque history' shows."

    @Sendable static func parsed(_ text: String) throws -> Self {
        let prefix = "entry:"
        guard text.hasPrefix(prefix) else { return .document(try DocumentOption.parsed(text)) }
        guard let number = UInt64(text.dropFirst(prefix.count)), number > 0 else {
            throw ValidationError(text, mustBe: "entry:NUMBER, such as entry:1042")
        }
        return .entry(number)
    }

    /// Returns the one journal entry of these kinds that has the name, and the location that it concerns.
    ///
    /// If several have the document, those that brought none of the `skus` don't count.
    func find(
        _ kinds: [JournalRow.Kind],
        at location: LocationID?,
        of skus: [SKU],
        _ client: EstoqueClient
    ) async throws -> (entry: UInt64, location: LocationID) {
        switch self {
        case .entry(let number):
            guard let location else {
                throw ValidationError("entry:\(number) needs --at with the entry's location")
            }
            return (number, location)
        case .document(let document):
            var found = try await client.deliveries(document, kinds)
            if let location { found.removeAll { $0.location != location } }
            if found.count > 1, !skus.isEmpty { found = try await client.narrow(found, to: skus) }
            guard let only = found.first else { throw Self.notFound(document, at: location, skus) }
            guard found.count == 1 else { throw Self.ambiguous(document, found) }
            return (only.entry.sequence, only.location)
        }
    }

    private static func notFound(
        _ document: Reference,
        at location: LocationID?,
        _ skus: [SKU]
    ) -> EstoqueError {
        let place = location.map { " at \($0)" } ?? ""
        let remedy =
            PurchaseOrderID(document.text.uppercased()) == nil
            ? "find its entry with 'estoque history', and give entry:NUMBER"
            : "for a purchase order's goods, use 'estoque purchase reverse', 'purchase return' or 'cost correct --order'"
        let what = skus.isEmpty ? "no delivery" : "no delivery of these items"
        return EstoqueError(
            Problem(
                reason: .deliveryNotFound,
                message: "\(what)\(place) has the document \(document); \(remedy)"
            )
        )
    }

    private static func ambiguous(
        _ document: Reference,
        _ found: [BookedDelivery]
    ) -> CommandFailure {
        let shown = found.prefix(20).map {
            "entry:\($0.entry.sequence) --at \($0.location) (\($0.entry.logTime.text))"
        }
        let rest =
            found.count > shown.count ? "; 'estoque history --document \(document)' lists all" : ""
        return CommandFailure(
            "\(found.count) deliveries have the document \(document); in its place, give one of: "
                + shown.joined(separator: ", ") + rest
        )
    }
}

/// The part of a journal entry that brought goods, or their opening cost, to one location.
struct BookedDelivery {
    let entry: JournalEntry
    let location: LocationID
    let skus: Set<SKU>
}

extension EstoqueClient {
    /// Returns the accepted entries of these kinds that have a document, newest first.
    func deliveries(
        _ document: Reference,
        _ kinds: [JournalRow.Kind]
    ) async throws(EstoqueError) -> [BookedDelivery] {
        var question = HistoryQuestion(.document(document), minPosition: try await position())
        question.kinds = kinds.map(\.word)
        var found: [BookedDelivery] = []
        repeat {
            let page = try await history(question).value
            for entry in page.rows where question.kinds.contains(entry.kind) {
                let levels = Dictionary(grouping: entry.levels, by: \.location)
                found += levels.sorted { $0.key.text < $1.key.text }.map { location, levels in
                    BookedDelivery(entry: entry, location: location, skus: Set(levels.map(\.sku)))
                }
            }
            question.pageToken = page.nextPageToken
        } while question.pageToken != nil
        return found
    }

    /// Returns those of the deliveries that brought any of the items, which may be named by aliases.
    func narrow(
        _ deliveries: [BookedDelivery],
        to skus: [SKU]
    ) async throws(EstoqueError) -> [BookedDelivery] {
        let present = try await items(skus, from: try await position()).map(\.sku)
        return deliveries.filter { !$0.skus.isDisjoint(with: present) }
    }
}

extension JournalEntry {
    /// The stock levels that the entry changed; an opening cost has no movements.
    fileprivate var levels: [(sku: SKU, location: LocationID)] {
        guard movements.isEmpty, case .done(.levels(let views)) = result else {
            return movements.map { ($0.sku, $0.location) }
        }
        return views.map { ($0.sku, $0.location) }
    }
}
