package import Ledger

/// Keeps one shop and the ledger in step: it decides what to book, to report and to push.
///
/// The caller alternates between ``next(at:)`` and ``receive(_:at:)``, with a clock that never goes back. The rules:
///
/// 1. An order is stated to the ledger as a whole, under an id that follows from its number, so a repeat does no harm.
/// 2. A cursor is stored only together with the records of the orders before it.
/// 3. The shop's number is what the channel may sell, plus the units that are booked, less those that the shop has
///    subtracted. So each order counts once, whichever side knows it.
/// 4. A write keeps any fall of the shop's number that no order explains, until all open orders have been read again.
/// 5. No write is repeated. After any doubt, and after a start, both sides are read again.
package struct ShopSync: Sendable {
    /// The kinds of work, which take turns, and which each pause after a failure without stopping the others.
    private enum Job: CaseIterable {
        case poll, revive, reread, decide, report, compare, push, sweep, list, survey, save
    }

    /// An effect in flight, with what is needed to handle its answer.
    private enum Step {
        case save(ShopProgress)
        case poll, sweep, list
        case revive([ReservationID])
        case reread([String])
        case decide([String])
        case submit([OrderBook.Submission])
        case report(OrderReport)
        case compare([ProductBook.Slot], ofSurvey: Bool)
        case readTargets(ProductBook.Batch)
        case readProducts(ProductBook.Batch, LedgerView)
        case write([ProductBook.Write])
    }

    /// A read of orders beside the poll, which finds what the poll can't: deletions, and changes with a wrong time.
    private struct Sweep {
        let start: LogTime
        var cursor: String?
        /// For a read of all open orders, the followed ones that it hasn't had yet; nil for a replay of changes.
        var unseen: Set<String>?
        /// The poll's cursor at the start.
        let pollCursor: String?
    }

    private static let sweepInterval = Milliseconds(900_000)
    private static let listInterval = Milliseconds(3_600_000)
    private static let retryInterval = Milliseconds(60_000)
    /// Orders are read only while fewer than this wait for the ledger, so that an outage's backlog stays in the shop.
    private static let backlogMax = 500

    private let channel: Channel
    private var orders: OrderBook
    private var products: ProductBook
    private var progress: ShopProgress
    private var saved: ShopProgress
    private var counts = Status()

    private var job = Job.save
    private var step: Step?
    /// The effect that continues the job at once, so that no order is taken in between a push's reads and its write.
    private var sequel: (Step, Effect)?
    private var pauses: [Job: (until: LogTime, failures: Int, cause: String)] = [:]
    private var throttledUntil = LogTime(microseconds: 0)

    private var due: (poll: LogTime, list: LogTime, sweep: LogTime, retry: LogTime)
    private var pollStart: LogTime?
    private var listPage: String?
    private var sweep: Sweep?
    private var isReplayWanted = false
    /// The earliest time for a sweep that a gap asks for, which limits the shop's load.
    private var nextExtraSweep = LogTime(microseconds: 0)
    /// The start of a finished sweep, which counts once a later poll has found the orders that are no longer open.
    private var sweptAt: LogTime?

    /// Starts from the stored progress and the records that are active.
    package init(_ channel: Channel, progress: ShopProgress, active: [OrderRecord], at now: LogTime)
    {
        (self.channel, self.progress, saved) = (channel, progress, progress)
        orders = OrderBook(channel, active: active)
        products = ProductBook(channel, isHolding: progress.isHolding)
        due = (now, now, now.advanced(by: Self.sweepInterval), now.advanced(by: Self.retryInterval))
    }

    package var status: Status {
        var status = counts
        status.failures = Set(pauses.values.map(\.cause)).sorted()
        (status.orderProblems, status.productProblems) = (orders.problems, products.problems)
        (status.followedOrders, status.products) = (orders.count, products.count)
        status.unmatchedProducts = products.unmatchedCount
        (status.waitingProducts, status.heldProducts) = (products.waitingCount, products.heldCount)
        return status
    }

    /// Takes an event.
    ///
    /// No effect may be in flight.
    package mutating func handle(_ event: Event, at now: LogTime) {
        precondition(step == nil, "events come between effects")
        switch event {
        case .ledgerChanged(let notice):
            products.note(notice)
            orders.note(notice)
            if notice.hasGap { orders.toDecide.add(orders.followed) }
            if notice.editsCatalogue {
                due.retry = min(due.retry, now.advanced(by: channel.settleTime))
            }
        case .compare:
            (due.list, due.sweep, due.retry, isReplayWanted) = (now, now, now, true)
            orders.toRead.add(orders.followed)
        case .release: products.release()
        case .skip(let number): orders.skip(number)
        }
    }

    // MARK: - Choosing the next effect

    package mutating func next(at now: LogTime) -> Effect {
        precondition(step == nil, "the last effect has no answer yet")
        if let (step, effect) = sequel.take() {
            self.step = step
            return effect
        }
        for (sku, units) in orders.touched.sorted(by: { $0.key < $1.key }) {
            products.noteOrder(of: sku, subtracting: units, at: now)
        }
        orders.touched = [:]
        if now >= due.retry {
            orders.retryProblems()
            due.retry = now.advanced(by: Self.retryInterval)
        }
        progress.isHolding = products.emptyingGuard.isHolding
        if progress != saved || !orders.unsaved.isEmpty {
            // Finished records are read from the disk, so nothing else may happen until it has them.
            if let pause = pauses[.save], pause.until > now { return .wait(until: pause.until) }
            step = .save(progress)
            return .save(progress, orders.unsaved.values.sorted { $0.number < $1.number })
        }
        let turn = Job.allCases.drop { $0 != job }.dropFirst() + Job.allCases
        for job in turn.prefix(Job.allCases.count) where pauses[job]?.until ?? now <= now {
            guard now >= throttledUntil || [.decide, .compare, .survey].contains(job) else {
                continue
            }
            guard let (step, effect) = start(job, at: now) else { continue }
            (self.job, self.step) = (job, step)
            return effect
        }
        let times =
            [due.poll, due.list, due.sweep, due.retry, throttledUntil, nextExtraSweep]
            + [products.nextRecheck, products.sweepTime(at: now)].compactMap { $0 }
            + pauses.values.map(\.until)
        return .wait(until: times.filter { $0 > now }.min() ?? due.retry)
    }

    private mutating func start(_ job: Job, at now: LogTime) -> (Step, Effect)? {
        let hasCapacity = orders.toDecide.count < Self.backlogMax
        switch job {
        case .save: break
        case .poll:
            guard now >= due.poll, hasCapacity else { return nil }
            pollStart = pollStart ?? now
            return (.poll, .readOrders(after: progress.cursor))
        case .sweep:
            if sweep == nil, counts.ordersReadAt != nil { sweep = newSweep(at: now) }
            guard let sweep, hasCapacity else { return nil }
            return (.sweep, .readOrders(after: sweep.cursor))
        case .list:
            return now >= due.list ? (.list, .listProducts(page: listPage)) : nil
        case .revive:
            let batch = orders.toRevive.take(100)
            if !batch.isEmpty { return (.revive(batch), .readRecords(batch)) }
        case .reread:
            let batch = orders.toRead.take(100)
            if !batch.isEmpty { return (.reread(batch), .readOrdersByNumber(batch)) }
        case .decide:
            let batch = orders.toDecide.take(50)
            guard !batch.isEmpty else { break }
            let ids = batch.map(channel.reservation(ofOrder:))
            return (.decide(batch), .readLedger(orders: ids, items: orders.skus(of: batch)))
        case .report:
            while !orders.toReport.isEmpty {
                if let report = orders.takeReport() { return (.report(report), .report(report)) }
            }
        case .compare, .survey:
            let batch = products.takeComparisons(ofSurvey: job == .survey)
            guard !batch.isEmpty else { break }
            let effect = Effect.readLedger(orders: [], items: products.skus(of: batch))
            return (.compare(batch, ofSurvey: job == .survey), effect)
        case .push:
            guard counts.ordersReadAt != nil else { return nil }
            let batch = products.takePushes(at: now)
            guard !batch.slots.isEmpty else { break }
            return (
                .readTargets(batch), .readLedger(orders: [], items: products.skus(of: batch.slots))
            )
        }
        // A job without work has no failure to show, except that a failed push's products come back to it.
        if job != .push || products.waitingCount == 0 { pauses[job] = nil }
        return nil
    }

    private mutating func newSweep(at now: LogTime) -> Sweep? {
        if isReplayWanted, let cursor = progress.comparedCursor {
            isReplayWanted = false
            return Sweep(start: now, cursor: cursor, unseen: nil, pollCursor: progress.cursor)
        }
        let mayCloseGap = sweptAt == nil && now >= nextExtraSweep
        guard now >= due.sweep || mayCloseGap && products.sweepTime(at: now) ?? due.sweep <= now
        else { return nil }
        due.sweep = now.advanced(by: Self.sweepInterval)
        return Sweep(start: now, unseen: Set(orders.followed), pollCursor: progress.cursor)
    }

    // MARK: - Answers

    package mutating func receive(_ answer: Answer, at now: LogTime) {
        guard let step = step.take() else { preconditionFailure("no effect is in flight") }
        let job: Job = if case .save = step { .save } else { self.job }
        switch (step, answer) {
        case (.report(let report), .failure(.refused(let reason))):
            orders.noteReport(of: report.number, refusal: reason)
        case (_, .failure(let failure)):
            undo(step, at: now)
            return pause(job, after: failure, at: now)
        case (.save(let progress), .done): (saved, orders.unsaved) = (progress, [:])
        case (.poll, .orders(let page, let stored)):
            accept(page, stored, isDirect: false)
            advancePoll(past: page, at: now)
        case (.sweep, .orders(let page, let stored)):
            accept(page, stored, isDirect: false)
            advanceSweep(past: page, at: now)
        case (.reread(let numbers), .orders(let page, let stored)):
            accept(page, stored, isDirect: true)
            let found = Set(page.orders.map(\.number))
            for number in numbers where !found.contains(number) {
                orders.acceptDeletion(of: number, at: now)
            }
        case (.revive, .records(let records)): orders.revive(records)
        case (.decide(let batch), .ledger(let view)):
            let submissions = orders.decide(batch, view, at: now)
            guard !submissions.isEmpty else { break }
            sequel = (.submit(submissions), .submit(submissions.map(\.command)))
        case (.submit(let submissions), .submitted(let results)):
            for (submission, result) in zip(submissions, results) {
                orders.accept(result, of: submission)
                if result == .applied, submission.booking != nil { counts.bookings += 1 }
            }
        case (.report(let report), .done):
            orders.noteReport(of: report.number, refusal: nil)
            counts.reports += 1
        case (.list, .products(let page)):
            if page.next == nil, !products.isListed {
                // No number rises until a sweep has shown that no order is still to appear.
                due.sweep = now.advanced(by: channel.settleTime)
            }
            products.accept(page, at: now)
            listPage = page.next
            if page.next == nil { due.list = now.advanced(by: Self.listInterval) }
        case (.compare(let batch, let ofSurvey), .ledger(let view)):
            products.compare(batch, ofSurvey: ofSurvey, view, claims: orders.claims)
        case (.readTargets(let batch), .ledger(let view)):
            sequel = (.readProducts(batch, view), .readProducts(products.products(of: batch.slots)))
        case (.readProducts(let batch, let view), .products(let page)):
            let writes = products.plan(batch, view, page.products, claims: orders.claims, at: now)
            if !writes.isEmpty { sequel = (.write(writes), .write(writes.map(\.change))) }
        case (.write(let writes), .written(let results)):
            for (index, write) in writes.enumerated() {
                products.accept(index < results.count ? results[index] : nil, of: write, at: now)
            }
            counts.writes += results.count { $0 == .written }
        default: preconditionFailure("the answer is not that of the effect")
        }
        if sequel == nil { pauses[job] = nil }
    }

    private mutating func accept(_ page: OrderPage, _ stored: [OrderRecord], isDirect: Bool) {
        let records = Dictionary(stored.map { ($0.number, $0) }) { first, _ in first }
        for order in page.orders {
            orders.accept(order, stored: records[order.number], isDirect: isDirect)
        }
    }

    private mutating func advancePoll(past page: OrderPage, at now: LogTime) {
        progress.cursor = page.cursor
        guard !page.hasMore, let start = pollStart.take() else { return }
        progress.comparedCursor = progress.comparedCursor ?? page.cursor
        (counts.ordersReadAt, due.poll) = (start, now.advanced(by: channel.pollInterval))
        guard let swept = sweptAt, swept <= start else { return }
        products.noteAllOrdersSeen(at: swept)
        sweptAt = nil
    }

    private mutating func advanceSweep(past page: OrderPage, at now: LogTime) {
        sweep?.cursor = page.cursor
        sweep?.unseen?.subtract(page.orders.map(\.number))
        guard !page.hasMore, let sweep = sweep.take() else { return }
        guard let unseen = sweep.unseen else {
            progress.comparedCursor = sweep.pollCursor
            return
        }
        orders.toRead.add(unseen.sorted())
        sweptAt = sweep.start
        let took = (now.microseconds - sweep.start.microseconds) / 1_000
        nextExtraSweep = now.advanced(
            by: max(channel.settleTime, Milliseconds(min(4 * took, 60_000)))
        )
    }

    /// Puts the work of a failed step back.
    private mutating func undo(_ step: Step, at now: LogTime) {
        switch step {
        case .save, .poll, .sweep, .list: break
        case .revive(let ids): orders.toRevive.add(ids)
        case .reread(let numbers): orders.toRead.add(numbers)
        case .decide(let numbers): orders.toDecide.add(numbers)
        case .submit(let submissions): orders.toDecide.add(submissions.map(\.number))
        case .report(let report): orders.toReport.add(report.number)
        case .compare(let batch, let ofSurvey): products.retry(batch, ofSurvey: ofSurvey)
        case .readTargets(let batch), .readProducts(let batch, _): products.retry(batch)
        case .write(let writes): for write in writes { products.accept(nil, of: write, at: now) }
        }
    }

    private mutating func pause(_ job: Job, after failure: ShopFailure, at now: LogTime) {
        let failures = (pauses[job]?.failures ?? 0) + 1
        var delay = min(Duration.milliseconds(250) * (1 << min(failures - 1, 7)), .seconds(30))
        if case .throttled(let retryAfter?) = failure {
            delay = max(delay, min(retryAfter, .seconds(3_600)))
        }
        let until = now.advanced(by: Milliseconds(UInt64(delay / .milliseconds(1))))
        if case .throttled = failure { throttledUntil = until }
        pauses[job] = (until, failures, failure.description)
    }
}
