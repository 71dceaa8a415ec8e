import Ledger

/// The shop's products, and the work that brings their stock and prices up to date.
///
/// A product that may have changed is first compared with the ledger alone. If it differs, it waits by its rank for a
/// push, which reads the ledger and the shop again and then writes.
struct ProductBook: Sendable {
    typealias Slot = Int32

    /// The order in which products are pushed.
    enum Rank: Int, CaseIterable {
        case soldOut, emptying, fall, other, surveyedFall, surveyedOther

        /// Whether the rank waits until the survey has found every fall to zero.
        var awaitsSurvey: Bool { [.emptying, .surveyedFall, .surveyedOther].contains(self) }
    }

    /// The products of one push.
    struct Batch: Sendable {
        var slots: [Slot] = []
        /// Those that the guard has allowed to fall to zero.
        var mayEmpty: Set<Slot> = []
    }

    /// A write on its way to the shop.
    struct Write: Sendable {
        var slot: Slot
        var change: ProductWrite
        var gap: ShopQuantity?
    }

    private static let comparisonsMax = 500
    private static let pushesMax = 100
    private static let attemptsMax = 5
    /// The time after which a write that got no answer can no longer land, and after which a refused one is retried.
    private static let longDelay = Milliseconds(120_000)

    private let channel: Channel
    private var states: [ProductState] = []
    private var slots: [String: Slot] = [:]
    /// The products that the shop has under a former SKU, by the item's present one.
    private var renamed: [SKU: Set<Slot>] = [:]
    /// The products to compare with the ledger: those of the latest changes, and those of a large change.
    private var urgent = WorkQueue<Slot>()
    private var survey = WorkQueue<Slot>()
    private var pushes = Rank.allCases.map { _ in WorkQueue<Slot>() }
    /// The products whose numbers keep a gap.
    private var unsettled = WorkQueue<Slot>()
    /// The time until which all orders that changed a number have been seen.
    private var settled = LogTime(microseconds: 0)
    /// No product of `unsettled` has changed before this time.
    private var oldestGap: LogTime?
    /// The products to read again: soon after a write, and later after one that failed.
    private var afterWrite = Timetable()
    private var afterFailure = Timetable()
    /// The products that the listing in progress has had.
    private var listed: Set<Slot> = []
    private(set) var isListed = false
    private var isReleaseWanted = false
    private(set) var emptyingGuard: EmptyingGuard
    /// Why the shop doesn't take a product's change, by SKU.
    private(set) var problems: [String: String] = [:]

    init(_ channel: Channel, isHolding: Bool) {
        self.channel = channel
        emptyingGuard = EmptyingGuard(percentMax: channel.holdAbovePercent, isHolding: isHolding)
    }

    var count: Int { states.count { $0.isListed } }
    var unmatchedCount: Int { states.count { $0.isListed && $0.isUnmatched } }
    var heldCount: Int { emptyingGuard.isHolding ? self[.emptying].count : 0 }
    var waitingCount: Int {
        (pushes + [urgent, survey, unsettled]).reduce(-heldCount) { $0 + $1.count }
    }
    var nextRecheck: LogTime? { [afterWrite.next, afterFailure.next].compactMap { $0 }.min() }

    func skus(of batch: [Slot]) -> [SKU] { batch.compactMap { SKU(self[$0].product.sku) } }
    func products(of batch: [Slot]) -> [ShopProduct] { batch.map { self[$0].product } }

    private subscript(slot: Slot) -> ProductState {
        get { states[Int(slot)] }
        set { states[Int(slot)] = newValue }
    }

    private subscript(rank: Rank) -> WorkQueue<Slot> { pushes[rank.rawValue] }

    private mutating func enqueue(_ slot: Slot, as rank: Rank) { pushes[rank.rawValue].add(slot) }

    // MARK: - Changes

    /// Takes a page of the catalogue.
    ///
    /// After the last, every product is compared with the ledger.
    mutating func accept(_ page: ProductPage, at now: LogTime) {
        for product in page.products where !channel.ignoredSKUs.contains(product.sku) {
            let slot = slots[product.sku] ?? Slot(states.count)
            if slot == states.count {
                slots[product.sku] = slot
                states.append(ProductState(product: product, changed: now))
            }
            self[slot].note(product, at: now)
            self[slot].isListed = true
            listed.insert(slot)
        }
        guard page.next == nil else { return }
        for slot in 0..<Slot(states.count) where !listed.contains(slot) {
            // Pages shift while they are read, so only a read of the product itself shows that it is gone.
            self[slot].needsRead = true
        }
        (listed, isListed) = ([], true)
        surveyAll()
    }

    mutating func surveyAll() { survey.add((0..<Slot(states.count)).filter { self[$0].isListed }) }

    mutating func note(_ notice: LedgerNotice) {
        if notice.concernsAllItems || notice.hasGap { surveyAll() }
        for sku in notice.sold.sorted() + notice.items.subtracting(notice.sold).sorted() {
            for slot in (slots[sku.text].map { [$0] } ?? []) + (renamed[sku] ?? []).sorted() {
                self[slot].attempts = 0
                if notice.sold.contains(sku) { self[slot].mayEmpty = true }
                schedule(slot)
            }
        }
    }

    /// Notes that an order of the product has changed, and that the shop has subtracted some more units for it.
    mutating func noteOrder(of sku: String, subtracting units: ShopQuantity, at now: LogTime) {
        guard let slot = slots[sku] else { return }
        var state = self[slot]
        state.expected = state.expected.map { $0 - units }
        (state.changed, state.needsRead, state.mayEmpty, state.attempts) = (now, true, true, 0)
        self[slot] = state
        schedule(slot)
    }

    private mutating func schedule(_ slot: Slot) {
        guard self[slot].isListed else { return }
        let isUrgent = self[slot].mayEmpty || urgent.count < Self.comparisonsMax
        if isUrgent { urgent.add(slot) } else { survey.add(slot) }
    }

    /// Puts back the products of a comparison that failed.
    mutating func retry(_ batch: [Slot], ofSurvey: Bool) {
        if ofSurvey { survey.add(batch) } else { urgent.add(batch) }
    }

    /// Puts back the products of a push that failed before its write.
    mutating func retry(_ batch: Batch) {
        for slot in batch.slots {
            self[slot].needsRead = true
            schedule(slot)
        }
    }

    mutating func release() { isReleaseWanted = true }

    // MARK: - Gaps

    /// Returns the time from which a read of all open orders can close a gap, or nil if there is none.
    mutating func sweepTime(at now: LogTime) -> LogTime? {
        if unsettled.isEmpty {
            oldestGap = nil
        } else if let oldest = oldestGap, oldest.advanced(by: channel.settleTime) <= now {
            oldestGap = unsettled.members.lazy.map { [states] in states[Int($0)].changed }.min()
        }
        return oldestGap?.advanced(by: channel.settleTime)
    }

    /// Notes that every order that was visible at the given time has been seen.
    mutating func noteAllOrdersSeen(at time: LogTime) {
        settled = time.earlier(by: channel.settleTime)
        for slot in states.indices
        where states[slot].expected == nil && states[slot].changed <= settled {
            states[slot].expected = states[slot].product.stock
        }
        for slot in unsettled.take(.max) {
            if self[slot].changed > settled {
                unsettled.add(slot)
            } else {
                enqueue(slot, as: .surveyedOther)
            }
        }
    }

    // MARK: - Comparing with the ledger

    /// Returns the next products to compare, of the survey or of the latest changes.
    mutating func takeComparisons(ofSurvey: Bool) -> [Slot] {
        ofSurvey ? survey.take(Self.comparisonsMax) : urgent.take(Self.comparisonsMax)
    }

    mutating func compare(
        _ batch: [Slot],
        ofSurvey: Bool,
        _ view: LedgerView,
        claims: [String: ShopQuantity]
    ) {
        for slot in batch {
            pushes[Rank.emptying.rawValue].remove(slot)
            guard let item = match(slot, view) else { continue }
            let (state, target) = (self[slot], target(of: slot, item, claims))
            let isPriced = state.price(for: channel.price(of: item)) == nil
            let stock = state.product.stock ?? target
            if empties(slot, item, target: target) {
                enqueue(slot, as: state.mayEmpty ? .soldOut : .emptying)
            } else if target < stock {
                enqueue(slot, as: ofSurvey ? .surveyedFall : .fall)
            } else if target > stock || state.expected ?? stock != stock || state.needsRead
                || !isPriced
            {
                enqueue(slot, as: ofSurvey ? .surveyedOther : .other)
            } else {
                self[slot].mayEmpty = false
                problems[state.product.sku] = nil
            }
        }
    }

    private mutating func match(_ slot: Slot, _ view: LedgerView) -> LedgerItem? {
        let sku = self[slot].product.sku
        let item = view.item(sku)
        self[slot].isUnmatched = item == nil
        if let item, item.sku.text != sku { renamed[item.sku, default: []].insert(slot) }
        return item
    }

    private func target(
        of slot: Slot,
        _ item: LedgerItem,
        _ claims: [String: ShopQuantity]
    ) -> ShopQuantity {
        channel.number(for: item, claim: claims[self[slot].product.sku, default: .zero])
    }

    /// Whether writing `target` leaves the shop nothing to sell but what it holds for its own orders.
    private func empties(_ slot: Slot, _ item: LedgerItem, target: ShopQuantity) -> Bool {
        self[slot].product.stock ?? .zero > target
            && (target == .zero || channel.sellable(item) == .zero)
    }

    // MARK: - Pushing

    mutating func takePushes(at now: LogTime) -> Batch {
        pushes[Rank.surveyedOther.rawValue].add(
            afterWrite.take(at: now) + afterFailure.take(at: now)
        )
        let isSurveyed = isListed && survey.isEmpty
        if isSurveyed { reviewEmptying(at: now) }
        var batch = Batch()
        for rank in Rank.allCases where isSurveyed || !rank.awaitsSurvey {
            if rank == .emptying, emptyingGuard.isHolding { continue }
            let taken = pushes[rank.rawValue].take(Self.pushesMax - batch.slots.count)
            if rank == .emptying { batch.mayEmpty.formUnion(taken) }
            batch.slots += taken.filter { self[$0].isListed && !batch.slots.contains($0) }
        }
        return batch
    }

    private mutating func reviewEmptying(at now: LogTime) {
        if isReleaseWanted {
            for slot in pushes[Rank.emptying.rawValue].take(.max) {
                self[slot].mayEmpty = true
                enqueue(slot, as: .soldOut)
            }
            emptyingGuard.release()
            isReleaseWanted = false
        }
        let (states, waiting) = (states, self[.emptying].count)
        emptyingGuard.review(
            waiting: waiting,
            inStock: states.count {
                $0.isListed && !$0.isUnmatched && $0.product.stock ?? .zero > .zero
            },
            at: now
        )
    }

    /// Returns the writes for a batch, given the ledger and then the shop as they were read just now.
    mutating func plan(
        _ batch: Batch,
        _ view: LedgerView,
        _ products: [ShopProduct],
        claims: [String: ShopQuantity],
        at now: LogTime
    ) -> [Write] {
        let read = Dictionary(products.map { ($0.sku, $0) }) { first, _ in first }
        return batch.slots.compactMap { slot in
            let sku = self[slot].product.sku
            unsettled.remove(slot)
            pushes[Rank.emptying.rawValue].remove(slot)
            if let product = read[sku] { self[slot].note(product, at: now) }
            (self[slot].isListed, self[slot].needsRead) = (read[sku] != nil, false)
            guard self[slot].isListed, let item = match(slot, view) else {
                (problems[sku], self[slot].expected) = (nil, nil)
                return nil
            }
            let target = target(of: slot, item, claims)
            if empties(slot, item, target: target), !self[slot].mayEmpty {
                guard batch.mayEmpty.contains(slot) else {
                    enqueue(slot, as: .emptying)
                    return nil
                }
                emptyingGuard.noteEmptied()
                self[slot].mayEmpty = true
            }
            return write(slot, target: target, price: channel.price(of: item), at: now)
        }
    }

    private mutating func write(
        _ slot: Slot,
        target: ShopQuantity,
        price: Int64?,
        at now: LogTime
    ) -> Write? {
        let (product, stock) = (self[slot].product, self[slot].stock(for: target, settled: settled))
        if let stock, stock.gap != .zero || stock.number != target {
            unsettled.add(slot)
            oldestGap = min(oldestGap ?? now, self[slot].changed)
        }
        let change = ProductWrite(
            product: product,
            stock: stock?.number == product.stock ? nil : stock?.number,
            price: self[slot].price(for: price)
        )
        // The gap must be remembered even if the write fails.
        self[slot].expected = stock?.gap.flatMap { gap in product.stock.map { $0 + gap } }
        guard change.stock != nil || change.price != nil else {
            self[slot].mayEmpty = false
            if stock?.number ?? target == target {
                (self[slot].attempts, problems[product.sku]) = (0, nil)
            }
            return nil
        }
        guard self[slot].attempts < Self.attemptsMax else {
            refuse(
                slot,
                "the shop doesn't keep what is written: find what else changes it",
                at: now
            )
            return nil
        }
        self[slot].attempts += 1
        return Write(slot: slot, change: change, gap: stock?.gap)
    }

    /// Takes a write's result, which is nil if it is unknown.
    mutating func accept(_ result: ProductWrite.Result?, of write: Write, at now: LogTime) {
        let (slot, change) = (write.slot, write.change)
        let expected =
            write.gap.flatMap { gap in change.stock.map { $0 + gap } } ?? self[slot].expected
        switch result {
        case .written:
            self[slot].product.stock = change.stock ?? change.product.stock
            self[slot].product.price = change.price ?? change.product.price
            (self[slot].expected, self[slot].mayEmpty) = (expected, false)
            afterWrite.set(slot, to: now.advanced(by: channel.settleTime))
        case .outdated:
            self[slot].needsRead = true
            schedule(slot)
        case .refused(let reason): refuse(slot, reason, at: now)
        case nil:
            // The higher of the two numbers gives the larger gap, and so the safer next write.
            self[slot].expected = [self[slot].expected, expected].compactMap { $0 }.max()
            (self[slot].changed, self[slot].needsRead, self[slot].attempts) = (now, true, 0)
            afterFailure.set(slot, to: now.advanced(by: Self.longDelay))
            schedule(slot)
        }
    }

    private mutating func refuse(_ slot: Slot, _ reason: String, at now: LogTime) {
        self[slot].attempts = 0
        unsettled.remove(slot)
        problems[self[slot].product.sku] = reason
        afterFailure.set(slot, to: now.advanced(by: Self.longDelay))
    }
}
