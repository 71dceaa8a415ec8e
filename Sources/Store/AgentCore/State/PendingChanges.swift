import DequeModule
import Ledger

/// The change that one fact makes to its store's stock, allotments and documents.
struct FactEffect: Equatable, Sendable {
    struct Line: Equatable, Sendable {
        let sku: SKU
        /// The change in units on hand.
        var onHand: Quantity = 0
        /// The change in units that are damaged or set aside.
        var unavailable: Quantity = 0
        /// The change in those unavailable units that are off sale because goods were not found.
        var missing: Quantity = 0
        /// The units of the allotment that were given back.
        var givenBack: Quantity = 0
        /// Units of the allotment that were used or given back; below zero if they were gained.
        var used: Quantity = 0
        /// The units of the reservation or transfer that were handed over, not found, shipped or received.
        var ofDocument: Quantity = 0
    }

    enum Document: Hashable, Sendable {
        case reservation(ReservationID)
        case missing(ReservationID)
        case shipped(TransferID)
        case arrived(TransferID)
    }

    var lines: [Line] = []
    var document: Document?
    /// Whether the fact cancels the units of its order that it doesn't hand over.
    var releasesRest = false
    /// The fact's command, if it is a delivery against a purchase order.
    var delivery: ReceivePurchase?
    /// The fact itself, if it hands over an order and takes money for it.
    var paidHandOver: Fact?
    /// The epoch of the allotments that the lines used.
    var epoch: UInt32 = 0

    init(_ fact: Fact) {
        self.init(fact.command)
        epoch = fact.rightsEpoch
        if case .fulfill = fact.command, fact.payment != nil { paidHandOver = fact }
        for index in lines.indices {
            lines[index].used =
                fact.rights.indices.contains(index) ? fact.rights[index] : lines[index].givenBack
        }
    }

    init(_ command: Command) {
        switch command {
        case .receive(let command): lines = command.lines.map { .init($0, onHand: $0.quantity) }
        case .adjust(let command): lines = command.lines.map { .init($0, onHand: $0.quantity) }
        case .sell(let command): lines = command.lines.map { .init($0, onHand: -$0.quantity) }
        case .writeOff(let command):
            lines = command.lines.map {
                .init($0, onHand: -$0.quantity, unavailable: -$0.quantity)
            }
        case .markUnavailable(let command):
            lines = command.lines.map { .init($0, unavailable: $0.quantity) }
        case .returnAllotment(let command):
            lines = command.lines.map { Line(sku: $0.sku, givenBack: $0.quantity) }
        case .returnGoods(let command):
            if command.voids, case .reservation(let order) = command.origin {
                document = .reservation(order)
            }
            lines = command.lines.map {
                Line(
                    sku: $0.sku,
                    onHand: $0.quantity,
                    unavailable: command.disposition == .damaged ? $0.quantity : 0,
                    ofDocument: command.voids ? -$0.quantity : 0
                )
            }
        case .count(let command):
            lines = command.lines.map { Line(sku: $0.sku, onHand: $0.counted - $0.book) }
        case .fulfill(let command):
            document = .reservation(command.reservation)
            releasesRest = command.releasesRest
            lines = command.lines.map {
                Line(sku: $0.sku, onHand: -$0.quantity, ofDocument: $0.quantity)
            }
        case .reportMissing(let command):
            document = .missing(command.reservation)
            lines = command.lines.map { Line(sku: $0.sku, ofDocument: $0.quantity) }
        case .shipTransfer(let command):
            document = .shipped(command.transfer)
            lines = command.lines.map {
                Line(sku: $0.sku, onHand: -$0.quantity, ofDocument: $0.quantity)
            }
        case .receiveTransfer(let command):
            document = .arrived(command.transfer)
            lines = command.lines.map {
                Line(
                    sku: $0.sku,
                    onHand: $0.ok + $0.rejected,
                    unavailable: $0.rejected,
                    ofDocument: $0.ok + $0.rejected + $0.lost
                )
            }
        case .receivePurchase(let command):
            delivery = command
            lines = command.lines.map {
                Line(sku: $0.sku, onHand: $0.ok + $0.rejected, unavailable: $0.rejected)
            }
        default: precondition(!command.isPhysical, "every kind of fact changes the pending stock")
        }
    }
}

extension FactEffect.Line {
    fileprivate init(_ line: StockLine, onHand: Quantity = 0, unavailable: Quantity = 0) {
        self.init(sku: line.sku, onHand: onHand, unavailable: unavailable)
    }
}

/// The summed effect of the agent's own facts that are not in its mirror yet.
///
/// The store's stock is the mirrored level plus these changes. A fact is removed in the same step that applies the
/// level that includes it, so that nothing is counted twice.
struct PendingChanges: Sendable {
    private struct DocumentLine: Hashable {
        let document: FactEffect.Document
        let sku: SKU
    }

    private struct AllotmentLine: Hashable {
        let epoch: UInt32
        let sku: SKU
    }

    private var effects: Deque<FactEffect> = []
    /// The sequence of the oldest pending fact.
    private var first: UInt64
    private var onHand: [SKU: Quantity] = [:]
    private var unavailable: [SKU: Quantity] = [:]
    private var missing: [SKU: Quantity] = [:]
    private var givenBack: [SKU: Quantity] = [:]
    private var used: [AllotmentLine: Quantity] = [:]
    private var unreserved: [SKU: Quantity] = [:]
    private var ofDocuments: [DocumentLine: Quantity] = [:]
    private var releases: [FactEffect.Document: Quantity] = [:]
    private var deliveries: [ReceivePurchase] = []
    private var paidHandOvers: [FactEffect.Document: [Fact]] = [:]

    /// Creates an empty set of changes, whose first fact will be `known + 1`.
    init(after known: UInt64) { first = known + 1 }

    func onHand(_ sku: SKU) -> Quantity { onHand[sku] ?? 0 }
    func unavailable(_ sku: SKU) -> Quantity { unavailable[sku] ?? 0 }
    func missing(_ sku: SKU) -> Quantity { max(0, missing[sku] ?? 0) }
    func givenBack(_ sku: SKU) -> Quantity { givenBack[sku] ?? 0 }
    func used(_ sku: SKU, in epoch: UInt32) -> Quantity {
        used[AllotmentLine(epoch: epoch, sku: sku)] ?? 0
    }

    /// Returns the reserved units that pending facts have handed over or reported missing.
    func unreserved(_ sku: SKU) -> Quantity { unreserved[sku] ?? 0 }

    func moved(_ document: FactEffect.Document, _ sku: SKU) -> Quantity {
        ofDocuments[DocumentLine(document: document, sku: sku)] ?? 0
    }

    /// Whether a pending fact cancels the rest of an order.
    func releasesRest(of order: ReservationID) -> Bool { releases[.reservation(order)] != nil }

    /// Returns the pending facts that took money for an order, oldest first.
    func payments(for order: ReservationID) -> [Fact] { paidHandOvers[.reservation(order)] ?? [] }

    /// Returns the pending deliveries against a purchase order, oldest first.
    func deliveries(against order: PurchaseOrderID) -> [ReceivePurchase] {
        deliveries.filter { $0.order == order }
    }

    /// Adds the next fact's effect, where nil stands for a fact that can't be decoded.
    mutating func add(_ effect: FactEffect?) {
        let effect = effect ?? FactEffect(.batch(Batch(commands: [])))
        effects.append(effect)
        count(effect, 1)
        if let delivery = effect.delivery { deliveries.append(delivery) }
    }

    /// Removes the facts up to `known`, which the mirror includes.
    mutating func drop(through known: UInt64) {
        while first <= known, let effect = effects.popFirst() {
            count(effect, -1)
            if effect.delivery != nil { deliveries.removeFirst() }
            first += 1
        }
        if effects.isEmpty { first = max(first, known + 1) }
    }

    private mutating func count(_ effect: FactEffect, _ sign: Quantity) {
        if let fact = effect.paidHandOver, let order = effect.document {
            let known = paidHandOvers[order] ?? []
            let facts = sign > 0 ? known + [fact] : Array(known.dropFirst())
            paidHandOvers[order] = facts.isEmpty ? nil : facts
        }
        if effect.releasesRest, let order = effect.document { Self.add(sign, to: &releases, order) }
        for line in effect.lines {
            Self.add(sign * line.onHand, to: &onHand, line.sku)
            Self.add(sign * line.unavailable, to: &unavailable, line.sku)
            Self.add(sign * line.missing, to: &missing, line.sku)
            Self.add(sign * line.givenBack, to: &givenBack, line.sku)
            Self.add(sign * line.used, to: &used, AllotmentLine(epoch: effect.epoch, sku: line.sku))
            guard let document = effect.document else { continue }
            switch document {
            case .reservation:
                Self.add(sign * (line.ofDocument - line.used), to: &unreserved, line.sku)
            case .missing: Self.add(sign * line.ofDocument, to: &unreserved, line.sku)
            case .shipped, .arrived: break
            }
            let key = DocumentLine(document: document, sku: line.sku)
            Self.add(sign * line.ofDocument, to: &ofDocuments, key)
        }
    }

    private static func add<Key>(
        _ change: Quantity,
        to sums: inout [Key: Quantity],
        _ key: Key
    ) {
        guard change != 0 else { return }
        let sum = (sums[key] ?? 0) + change
        sums[key] = sum == 0 ? nil : sum
    }
}
