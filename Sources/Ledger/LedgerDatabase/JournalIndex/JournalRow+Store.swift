package import Ledger

extension JournalRow {

    /// The store in whose history the row appears, even if it moved no stock there.
    ///
    /// It is nil for a refusal that may have happened before the store was looked up.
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

    /// The store whose conflict the row resolved, if the row is an accepted `ResolveConflict`.
    var conflictedStore: LocationKey? {
        guard kind == .resolveConflict, refusal == nil else { return nil }
        return document.flatMap { StoreRecordKey($0.text) }?.location
    }

    /// The row's refusal, or for a refused batch the refusal of the failing command; nil if the row was accepted.
    package var refusal: Refusal? {
        guard case .refused(let refusal)? = outcome else { return nil }
        if case .batchRefused(index: _, let refusal) = refusal { return refusal }
        return refusal
    }
}
