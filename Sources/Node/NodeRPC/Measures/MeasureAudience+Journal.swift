import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface

extension MeasureAudience {
    /// The ways in which a journal row is shown, for each of which subscribers share one encoding.
    enum JournalForm: Int {
        case labelled
        /// Rows that concern only measured items are left out.
        case hidden
        /// The feed of a released agent, which needs some of those rows although their lines are hidden.
        case hiddenFromAgent
    }

    func journalForm(isForOneLocation: Bool) -> JournalForm {
        isOptedIn || directory.isEmpty ? .labelled : isForOneLocation ? .hiddenFromAgent : .hidden
    }

    /// Returns a journal row as a message, or nil if it is left out.
    func shown(_ entry: HistoryEntry, as form: JournalForm) -> ProtoJournalEntry? {
        var message = ProtoJournalEntry(entry, measure: measure)
        guard !directory.isEmpty else { return message }
        guard form != .labelled else {
            LineVisitor(.label(measure), in: &message)
            return message
        }
        if case .request(_, _, _, .refused(let refusal)) = entry.row.cause {
            return namesMeasuredItem(refusal) ? nil : message
        }
        let isHidden = LineVisitor(.hide(measure), in: &message).soleHiddenItem != nil
        let editedItem = entry.row.kind == .upsertItem ? SKU(message.document) : nil
        guard isHidden || editedItem.map(measure)?.isMeasured == true else { return message }
        return form == .hiddenFromAgent && message.isNeededByAgent ? message : nil
    }

    private func namesMeasuredItem(_ refusal: Refusal) -> Bool {
        if case .batchRefused(_, let cause) = refusal { return namesMeasuredItem(cause) }
        var skus = refusal.itemsWithQuantities
        if let text = Problem(refusal).metadata[MetadataName.sku], let sku = SKU(text) {
            skus.append(sku)
        }
        return skus.contains { directory[$0].isMeasured }
    }
}

extension ProtoJournalEntry {
    /// Whether an agent needs the row to count facts, to notice a new epoch, or to keep its catalogue current.
    fileprivate var isNeededByAgent: Bool {
        switch answer.result {
        case .version?, .offer?, .allotments?: true
        default: hasFact
        }
    }
}
