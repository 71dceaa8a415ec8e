package import Ledger
import Synchronization

/// The measures of all items that are not sold by the piece, and the ledger's ``Renames``, which any thread can read.
///
/// A node updates it before it answers or publishes anything that depends on an item's edit.
package final class MeasureDirectory: Sendable {
    /// The directory of a node that has no measured items.
    static let empty = MeasureDirectory()

    private let measures = Mutex(Measures())
    /// Lets readers skip the lock in a ledger that sells only pieces.
    private let hasEntries = Atomic(false)
    private let knownRenames = Mutex(Renames())
    private let hasRenames = Atomic(false)

    package init() {}

    package var isEmpty: Bool { !hasEntries.load(ordering: .acquiring) }

    /// The item's measure, which is ``Measure/piece`` for an unknown item.
    package subscript(sku: SKU) -> Measure { isEmpty ? .piece : measures.withLock { $0[sku] } }

    /// All measures as they are now; don't retain the value, or the next edit must copy it.
    package var snapshot: Measures { isEmpty ? Measures() : measures.withLock { $0 } }

    package func replace(with all: Measures) { update { $0 = all } }

    /// All renames as they are now; don't retain the value, or the next rename must copy it.
    package var renames: Renames {
        hasRenames.load(ordering: .acquiring) ? knownRenames.withLock { $0 } : Renames()
    }

    /// Every alias, with its item's present SKU.
    package var aliases: [SKU: SKU] { renames.aliases }

    /// Records an item's newest version.
    package func note(_ item: Item) {
        if item.measure.isMeasured || !isEmpty { update { $0.note(item) } }
        if item.isRenamed { updateRenames { $0.note(item) } }
    }

    package func replace(with all: Renames) { updateRenames { $0 = all } }

    private func updateRenames(_ change: (inout Renames) -> Void) {
        knownRenames.withLock { renames in
            change(&renames)
            hasRenames.store(!renames.isEmpty, ordering: .releasing)
        }
    }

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
