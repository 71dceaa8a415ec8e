package import Ledger
import Synchronization

/// The measures of all items that are not sold by the piece, which any thread can read.
///
/// A node updates it before it answers or publishes anything that depends on an item's edit.
package final class MeasureDirectory: Sendable {
    /// The directory of a node that has no measured items.
    static let empty = MeasureDirectory()

    private let measures = Mutex(Measures())
    /// Lets readers skip the lock in a ledger that sells only pieces.
    private let hasEntries = Atomic(false)

    package init() {}

    package var isEmpty: Bool { !hasEntries.load(ordering: .acquiring) }

    /// The item's measure, which is ``Measure/piece`` for an unknown item.
    package subscript(sku: SKU) -> Measure { isEmpty ? .piece : measures.withLock { $0[sku] } }

    /// All measures as they are now; don't retain the value, or the next edit must copy it.
    package var snapshot: Measures { isEmpty ? Measures() : measures.withLock { $0 } }

    package func set(_ measure: Measure, of sku: SKU) {
        if measure.isMeasured || !isEmpty { update { $0[sku] = measure } }
    }

    package func replace(with all: Measures) { update { $0 = all } }

    /// Returns the answer with the measures of its refusal's quantities set.
    package func labelling(_ answer: Answer) -> Answer {
        guard !isEmpty, case .refused(let refusal) = answer.outcome else { return answer }
        var answer = answer
        answer.outcome = .refused(refusal.measured { self[$0] })
        return answer
    }

    private func update(_ change: (inout Measures) -> Void) {
        measures.withLock { measures in
            change(&measures)
            hasEntries.store(!measures.isEmpty, ordering: .releasing)
        }
    }
}
