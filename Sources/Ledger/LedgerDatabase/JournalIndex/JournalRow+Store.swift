package import Ledger

extension JournalRow {

    /// The store to whose history the row belongs, even if it has moved nothing there.
    ///
    /// Nil too for a refusal that may have come before the store was looked for.
    var store: LocationID? {
        switch cause {
        case .fact(let trace, actor: _, outcome: _): return trace.mark.location
        case .cure(_, let mark): return mark.location
        case .request, .part, .expiry: break
        }
        guard kind.isOfStore else { return nil }
        switch refusal {
        case .locationNotFound, .reasonRequired, .malformed, .idempotencyKeyReused: return nil
        default: return document.map { LocationID(unchecked: $0.text) }
        }
    }

    /// The same for a row that names a conflict, and by that its store.
    var conflictedStore: LocationKey? {
        guard kind == .resolveConflict, refusal == nil else { return nil }
        return document.flatMap { StoreRecordKey($0.text) }?.location
    }

    /// Why the row's request was refused.
    package var refusal: Refusal? {
        guard case .refused(let refusal)? = outcome else { return nil }
        if case .batchRefused(index: _, let refusal) = refusal { return refusal }
        return refusal
    }
}
