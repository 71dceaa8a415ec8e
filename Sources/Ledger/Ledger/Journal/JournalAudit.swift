/// The part of the audit that needs only the journal, which it replays row by row.
struct JournalAudit {
    private(set) var violations: [LedgerViolation] = []
    /// The stock levels as recomputed from the rows so far, including their versions and policies.
    var sums: [LevelKey: StockLevel] = [:]
    /// The total of all goods on hand or in transit: receipts − sales + returns ± adjustments.
    var goods: Int128 = 0
    private(set) var last: JournalRow?

    /// The time at which each request id was last answered.
    private var answered: [RequestID: LogTime] = [:]
    private var batch = BatchAudit()
    var documents = DocumentAudit()
    private var itemEdits: [String: UInt64] = [:]
    private var locationEdits: [String: UInt64] = [:]
    private(set) var overdue = OverdueHolds()

    mutating func follow(_ row: JournalRow) {
        checkOrder(row)
        checkCause(row)
        overdue.follow(row)
        for movement in row.movements {
            checkSum(movement, row)
            checkBuckets(movement, row)
        }
        last = row
    }

    /// Reports a violation if the journal ends in the middle of a batch.
    mutating func finish() {
        if !batch.isComplete, let last { report(10, last, "the rest of a batch is missing") }
    }

    func edits(of sku: SKU) -> UInt64 { itemEdits[sku.text] ?? 0 }

    func edits(of location: LocationID) -> UInt64 { locationEdits[location.text] ?? 0 }

    private mutating func checkOrder(_ row: JournalRow) {
        if row.sequence != (last?.sequence ?? 0) + 1 {
            report(10, row, "the previous row is missing")
        }
        if let last {
            let sameEntry = row.position == last.position && row.logTime == last.logTime
            let laterEntry = row.position > last.position && row.logTime > last.logTime
            if !sameEntry, !laterEntry { report(9, row, "the log time did not increase") }
        }
        if !batch.follow(row) {
            report(10, row, "a batch's row doesn't match the rows of its commands")
        }
    }

    private mutating func checkCause(_ row: JournalRow) {
        if case .expiry(let reservation) = row.cause,
            reservation.state != .expired || reservation.expireTime > row.logTime
        {
            report(9, row, "a hold expired before its time")
        }
        if case .request(let id, digest: _, actor: _, outcome: _) = row.cause {
            // A row doesn't record its feature version, and older versions forgot an id after a day.
            let horizon = row.logTime.earlier(by: LedgerLimits.answerRetentionMin)
            if let before = answered.updateValue(row.logTime, forKey: id), before > horizon {
                report(8, row, "\(id) was answered twice")
            }
        }
        if row.outcome?.isRefusal == true {
            if !row.movements.isEmpty { report(10, row, "a refusal moved stock") }
        } else {
            note(row)
        }
    }

    private mutating func note(_ row: JournalRow) {
        switch row.kind {
        case .adjust, .markUnavailable, .writeOff:
            if row.reason == nil { report(10, row, "no reason given") }
        case .upsertItem, .renameItem, .changeUnit:
            itemEdits[row.document?.text ?? "", default: 0] += 1
        case .upsertLocation: locationEdits[row.document?.text ?? "", default: 0] += 1
        default: break
        }
        for violation in documents.follow(row) + row.orderViolations() {
            report(violation.invariant, row, violation.detail)
        }
    }

    mutating func report(_ invariant: Int, _ row: JournalRow, _ detail: String) {
        violations.append(
            LedgerViolation(invariant: invariant, detail: "row \(row.sequence): \(detail)")
        )
    }
}

/// Checks that the rows of a batch's commands come in order, followed by the row of the batch itself.
private struct BatchAudit {
    private var id: RequestID?
    private var outcomes: [Outcome] = []

    var isComplete: Bool { id == nil }

    /// Records the next journal row, and returns false if it is out of order or doesn't match the batch.
    mutating func follow(_ row: JournalRow) -> Bool {
        switch row.cause {
        case .expiry, .fact, .cure: return true
        case .part where row.kind.isSideEffect: return true
        case .part(of: let id, let index, actor: _, let outcome):
            let isNext = (self.id ?? id) == id && index == outcomes.count && !outcome.isRefusal
            self.id = id
            outcomes.append(outcome)
            return isNext
        case .request(let id, digest: _, actor: _, let outcome):
            defer { self = BatchAudit() }
            guard row.kind == .batch, !outcome.isRefusal else { return isComplete }
            return id == self.id && outcome == .batch(outcomes)
        }
    }
}
