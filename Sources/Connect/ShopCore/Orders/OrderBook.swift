import Ledger

/// The shop's orders that are being followed, and what they mean for the shop's stock numbers.
///
/// Every change of a record is noted in `unsaved`, and in `claims`.
struct OrderBook: Sendable {
    /// A command on its way to the ledger.
    struct Submission: Sendable {
        var number: String
        var command: Command
        var booking: OrderRecord.Booking?
        var units: [String: ShopQuantity]?
    }

    private let channel: Channel
    private var orders: [String: FollowedOrder] = [:]
    private var numbers: [ReservationID: String] = [:]
    private var reports: [String: OrderReport.End] = [:]
    private var lastRevision: UInt64 = 0
    /// For each SKU, the units that are booked less those that the shop has subtracted.
    ///
    /// The shop's number needs them added.
    private(set) var claims: [String: ShopQuantity] = [:]
    /// What keeps each order from being booked or reported in full.
    private(set) var problems: [String: String] = [:]
    var unsaved: [String: OrderRecord] = [:]
    /// The SKUs whose orders have changed, each with the units that the shop has newly subtracted.
    var touched: [String: ShopQuantity] = [:]
    var toRead = WorkQueue<String>()
    var toDecide = WorkQueue<String>()
    var toReport = WorkQueue<String>()
    /// Orders that are open in the ledger but not followed, whose records are on the disk.
    var toRevive = WorkQueue<ReservationID>()

    init(_ channel: Channel, active: [OrderRecord]) {
        self.channel = channel
        for record in active { store(FollowedOrder(record: record)) }
        toRead.add(active.map(\.number))
        (unsaved, touched) = ([:], [:])
    }

    var count: Int { orders.count }
    var followed: [String] { orders.keys.sorted() }

    // MARK: - What the shop says

    /// Takes an order as the shop has it.
    ///
    /// `stored` is its record from the disk, and `isDirect` says that it was read by number.
    mutating func accept(_ order: ShopOrder, stored: OrderRecord?, isDirect: Bool) {
        let number = order.number
        let known = orders[number]?.record ?? stored
        let order = known?.restoring(order.checked) ?? order.checked
        var followed =
            orders[number]
            ?? FollowedOrder(record: known ?? OrderRecord(number: number, in: channel))
        guard !followed.record.isSkipped, followed.record.isActive || !order.isArchived
        else { return }
        followed.record.isActive = true
        if known == nil { followed.record.predatesFirstRead = order.predatesFirstRead }
        if order.defect == nil {
            guard isDirect || order.revision >= followed.record.revision else {
                // A cache has answered, or the shop's clock went back. Reading the order alone tells which.
                store(followed)
                return toRead.add(number)
            }
            let (digest, subtracted) = (order.contentDigest, order.units(onlySubtracted: true))
            let isSame = (known?.digest, known?.subtracted) == (digest, subtracted)
            let isKnown = orders[number].map { $0.order?.contentDigest == digest } ?? true
            if isSame, isKnown, !isDirect { return }
            if followed.record.digest == 0, followed.record.predatesFirstRead, order.status != .open
            {
                followed.record.lastEnd = order.status
                (followed.record.booked, followed.record.subtracted) = (subtracted, subtracted)
            }
            if !isSame { (followed.refundRefusal, followed.hasReported) = (nil, false) }
            note(order, in: &followed.record)
        }
        (followed.order, followed.deletedUntil) = (order, nil)
        store(followed)
        toDecide.add(number)
    }

    mutating func acceptDeletion(of number: String, at now: LogTime) {
        guard var followed = orders[number] else { return }
        let revision = followed.record.revision
        let order = ShopOrder(
            number: number,
            revision: revision,
            status: .cancelled,
            currency: "",
            lines: []
        )
        note(order, in: &followed.record)
        (followed.order, followed.refundRefusal) = (order, nil)
        followed.deletedUntil = followed.deletedUntil ?? now.advanced(by: Milliseconds(600_000))
        store(followed)
        toDecide.add(number)
    }

    private mutating func note(_ order: ShopOrder, in record: inout OrderRecord) {
        let (units, subtracted) = (order.units(), order.units(onlySubtracted: true))
        if record.digest != order.contentDigest || record.subtracted != subtracted {
            for sku in units.keys { touched[sku, default: .zero] += subtracted[sku] ?? .zero }
            for (sku, before) in record.subtracted { touched[sku, default: .zero] -= before }
        }
        (record.revision, record.digest) = (order.revision, order.contentDigest)
        record.subtracted = subtracted
        if order.assumesPaidAmount {
            record.totalAtPayment = order.payment.map { record.totalAtPayment ?? $0.amount }
        }
        if let id = order.payment?.id { record.paymentIDs.insert(Reference(standingFor: id).text) }
        record.refundIDs.formUnion(order.refunds.map { Reference(standingFor: $0.id).text })
        // Removed units may be free in the ledger before its answer arrives.
        for (sku, booked) in record.booked {
            record.booked[sku] = units[sku].map { min($0, booked) }
        }
    }

    // MARK: - What the ledger says

    mutating func note(_ notice: LedgerNotice) {
        toDecide.add(notice.orders.compactMap { numbers[$0] }.sorted())
        toRevive.add(notice.openOrders.filter { numbers[$0] == nil }.sorted())
    }

    /// Follows finished orders again.
    mutating func revive(_ records: [OrderRecord]) {
        for var record in records where !record.isSkipped && orders[record.number] == nil {
            record.isActive = true
            store(FollowedOrder(record: record))
            toRead.add(record.number)
        }
    }

    /// Returns the items whose stock is needed to decide about some orders.
    func skus(of batch: [String]) -> [SKU] {
        let lines = batch.flatMap { orders[$0]?.order?.lines ?? [] }
        return Set(lines.compactMap { $0.sku.flatMap { SKU($0) } }).sorted()
    }

    /// Makes the next move for each order, and returns those that are commands.
    mutating func decide(_ batch: [String], _ view: LedgerView, at now: LogTime) -> [Submission] {
        var stock = StockLeft(at: channel.locations)
        var submissions: [Submission] = []
        // A command whose answer was lost may still arrive, so no revision is used twice.
        lastRevision = max(lastRevision + 1, now.microseconds)
        for number in batch {
            guard var followed = orders[number], let order = followed.order else { continue }
            let (move, problem) = followed.decide(
                order,
                in: channel,
                view,
                &stock,
                revision: lastRevision,
                at: now
            )
            (problems[number], reports[number]) = (problem, nil)
            switch move {
            case .submit(let command, let booking, let units):
                submissions.append(
                    Submission(number: number, command: command, booking: booking, units: units)
                )
                lastRevision = max(lastRevision, booking?.revision ?? 0)
            case .report(let end):
                reports[number] = end
                toReport.add(number)
            case .wait: break
            case .finish(let end):
                (followed.record.lastEnd, followed.record.isActive) = (end, false)
                followed.record.booked = followed.record.subtracted
            }
            store(followed)
        }
        return submissions
    }

    mutating func accept(_ result: ShopSync.CommandResult, of submission: Submission) {
        guard var followed = orders[submission.number] else { return }
        switch result {
        case .applied:
            followed.record.booking = submission.booking ?? followed.record.booking
            followed.record.booked = submission.units ?? followed.record.booked
        case .refused(let reason, .exceedsPayment) where followed.refundRefusal == nil:
            followed.refundRefusal = "the ledger refuses its refunds: \(reason)"
        case .refused(let reason, _):
            problems[submission.number] = "the ledger refuses it: \(reason)"
            return
        }
        store(followed)
        toDecide.add(submission.number)
    }

    // MARK: - Reports and problems

    mutating func takeReport() -> OrderReport? {
        guard let number = toReport.take(1).first, let end = reports[number] else { return nil }
        // The order may have changed since the decision, and is then decided again.
        return toDecide.members.contains(number) ? nil : OrderReport(number: number, end: end)
    }

    mutating func noteReport(of number: String, refusal: String?) {
        if let refusal {
            problems[number] = "it has ended in the ledger, but \(refusal)"
        } else {
            orders[number]?.hasReported = true
            toRead.add(number)
        }
    }

    mutating func retryProblems() {
        for number in problems.keys.sorted() {
            orders[number]?.hasReported = false
            orders[number]?.refundRefusal = nil
            toRead.add(number)
        }
    }

    /// Stops following an order that has a problem.
    ///
    /// What the ledger has of it stays there.
    mutating func skip(_ number: String) {
        guard problems[number] != nil, var followed = orders[number] else { return }
        (followed.record.isSkipped, followed.record.isActive) = (true, false)
        store(followed)
    }

    private mutating func store(_ followed: FollowedOrder) {
        let (record, number) = (followed.record, followed.record.number)
        let before = orders[number]?.record
        orders[number] = record.isActive ? followed : nil
        guard record != before else { return }
        unsaved[number] = record
        numbers[channel.reservation(ofOrder: number)] = record.isActive ? number : nil
        if !record.isActive { (problems[number], reports[number]) = (nil, nil) }
        var changes = record.claims
        for (sku, claim) in before?.claims ?? [:] { changes[sku, default: .zero] -= claim }
        for (sku, change) in changes where change != .zero {
            let claim = claims[sku, default: .zero] + change
            claims[sku] = claim == .zero ? nil : claim
            touched[sku, default: .zero] += .zero
        }
    }
}

extension OrderRecord {
    fileprivate var claims: [String: ShopQuantity] {
        isActive ? booked.merging(subtracted.mapValues { .zero - $0 }, uniquingKeysWith: +) : [:]
    }
}

extension ShopOrder {
    /// The order, or a defective one if its sums could overflow.
    fileprivate var checked: ShopOrder {
        let amounts =
            lines.map(\.total) + [shipping, discount, payment?.amount ?? 0] + refunds.map(\.amount)
        guard
            amounts.count > 10_000
                || amounts.contains(where: { $0.magnitude > LedgerLimits.priceMax })
        else { return self }
        return ShopOrder(number: number, defect: "it has too many lines, or too large an amount")
    }
}
