package import Ledger

extension Problem {
    /// Converts the ledger's refusal to the error that clients see.
    package init(_ refusal: Refusal) {
        typealias Name = MetadataName
        self.init(reason: Reason(refusal.reason), message: "")
        switch refusal {
        case .insufficientStock(let lines):
            list(lines, Detail.insufficientStock, "not enough stock", "available")
        case .exceedsOpenQuantity(let lines):
            list(
                lines,
                Detail.exceedsOpenQuantity,
                "more than the reservation has left to fulfil",
                "open"
            )
        case .exceedsUnavailable(let lines):
            list(
                lines,
                Detail.exceedsUnavailable,
                "more than is marked as unavailable",
                "unavailable"
            )
        case .exceedsSoldQuantity(let lines):
            list(lines, Detail.exceedsSoldQuantity, "more than was sold", "sold and not returned")
        case .exceedsRequested(let lines):
            let lead = lines.isEmpty ? "nothing is left to be shipped" : "more than was planned"
            list(lines, Detail.exceedsRequested, lead, "unshipped")
        case .exceedsInTransit(let lines):
            let lead = lines.isEmpty ? "nothing is in transit" : "more than is in transit"
            list(lines, Detail.exceedsInTransit, lead, "in transit")
        case .itemNotFound(let sku): describe("there is no item \(sku)", [Name.sku: sku])
        case .itemArchived(let sku): describe("item \(sku) is archived", [Name.sku: sku])
        case .barcodeTaken(let code, let sku):
            describe(
                "barcode \(code) belongs to item \(sku); remove it from that item first",
                [Name.barcode: code, Name.sku: sku]
            )
        case .locationNotFound(let id): describe("there is no location \(id)", [Name.location: id])
        case .locationClosed(let id): describe("location \(id) is closed", [Name.location: id])
        case .quantityUnusual(let sku, let id, let bound):
            describe(
                """
                the stock of \(sku) would change by more than \(bound), the bound of \(id); if that is intended, send \
                a new request with `really` (--really)
                """,
                [Name.sku: sku, Name.location: id, Name.limit: bound]
            )
        case .quantityOverflow(let sku, let id):
            describe(
                "the stock of \(sku) at \(id) would exceed the largest supported quantity",
                [Name.sku: sku, Name.location: id]
            )
        case .stockRemains(let sku, let id):
            describe(
                "there is still stock of \(sku?.text ?? "some item") at \(id?.text ?? "some location")",
                [Name.sku: sku, Name.location: id]
            )
        case .versionMismatch(let current):
            message = current == 0 ? "there is no version yet" : "the current version is \(current)"
            detail = .versionMismatch(current: current)
        case .malformed(let violation): self = Problem(InvalidRequest(violations: [violation]))
        case .reasonRequired: message = "this command needs a reason"
        case .idempotencyKeyReused(let id):
            describe(
                "request_id \(id) was already used for a different request; use a new id",
                [Name.request: id]
            )
        case .holdQuotaExceeded(let owner, let limit):
            describe(
                "\(owner.reference) has \(limit) open holds, which is the most allowed",
                [
                    Name.ownerKind: owner.kind.word, Name.ownerReference: owner.reference,
                    Name.limit: limit,
                ]
            )
        case .reservationNotFound(let id):
            describe("there is no reservation \(id)", [Name.reservation: id])
        case .reservationExists(let id):
            describe("reservation \(id) already exists", [Name.reservation: id])
        case .reservationExpired(let id):
            describe("reservation \(id) has expired", [Name.reservation: id])
        case .reservationClosed(let id, let state):
            describe(
                "reservation \(id) is \(state.word)",
                [Name.reservation: id, Name.state: state.word]
            )
        case .reservationNotConfirmed(let id):
            describe(
                "reservation \(id) is not confirmed; confirm a hold first, and wait for the decision of a request",
                [Name.reservation: id]
            )
        case .alreadyPaid(let id, let payment):
            describe(
                "reservation \(id) is already marked as paid, with payment \(payment)",
                [Name.reservation: id, Name.payment: payment]
            )
        case .priceChanged(let id, let lines):
            let first = lines.first.map { "the price of \($0.sku) at \($0.location)" } ?? "a price"
            let more = lines.count > 1 ? " (and \(lines.count - 1) more)" : ""
            describe(
                "\(first) has changed\(more); confirm again with the current prices",
                [Name.reservation: id]
            )
            currentPrices = lines
        case .notOverdue(let id):
            describe(
                "reservation \(id) has no deadline that has passed, or a change of it waits for a store",
                [Name.reservation: id]
            )
        case .orderWaiting(let id):
            describe(
                "another change of order \(id) waits for a store; try again once the store has answered, or decide the order without it",
                [Name.reservation: id]
            )
        case .exceedsPayment(let rest):
            describe(
                "the refund exceeds what remains of the payment: \(rest.amount) minor units of \(rest.currency)",
                [Name.remaining: rest.amount, Name.currency: rest.currency]
            )
        case .orderNumberTaken(let number):
            describe(
                "another order already has the number \(number); confirm this hold with a different number",
                [Name.orderReference: number]
            )
        case .returnExists(let id):
            describe("return \(id) is already booked", [Name.returnID: id])
        case .measuredItem(let sku):
            describe(
                "item \(sku) is not sold by the piece, and a node of release 0.3.0 refused this request for lack of measured=true; send it again with a new request id",
                [Name.sku: sku]
            )
        case .unitFixed(let sku):
            describe(
                "the unit and decimal places of item \(sku) can't change: it has had stock, has a cost, a minimum or a supplier's pack, or is in an open purchase order or transfer, or a store is offline and may have moved it; if it has only opening stock, use the command that changes a unit",
                [Name.sku: sku]
            )
        case .supplierNotFound(let id):
            describe(
                "there is no supplier \(id); a new one needs a name and a currency",
                [Name.supplier: id]
            )
        case .supplierExists(let id):
            describe("supplier \(id) already has this tax id", [Name.supplier: id])
        case .purchaseOrderNotFound(let id):
            describe(
                "there is no purchase order \(id), or it is for another location",
                [Name.purchaseOrder: id]
            )
        case .purchaseOrderState(let id, let state):
            describe(
                "\(id) is \(state.word); \(state.advice)",
                [Name.purchaseOrder: id, Name.state: state.word]
            )
        case .exceedsOrdered(let sku, let allowed, let measure):
            describe(
                """
                the order and its tolerance allow at most \(measure.label(allowed)) more of \(sku); book the excess as a \
                delivery without an order
                """,
                [
                    Name.sku: sku, Name.limit: allowed, "unit": measure.unit,
                    "decimals": measure.decimals,
                ]
            )
        case .unitKept(let sku, let obstacle, let location):
            describe(
                obstacle.explanation(of: sku, at: location),
                [Name.sku: sku, Name.obstacle: obstacle.rawValue, Name.location: location]
            )
        case .itemNotPriced(let sku):
            describe(
                "item \(sku) has no price; give it one, or give its line a total",
                [Name.sku: sku]
            )
        case .skuTaken(let sku, let holder):
            describe(
                "\(sku) names item \(holder), and always will; choose another SKU",
                [Name.newSKU: sku, Name.sku: holder]
            )
        case .deliveryNotFound(let entry):
            describe(
                "journal entry \(entry) is no delivery without an order at this location, or is older than the retention or than a change of its item's unit; for a delivery against a purchase order, name that order",
                [Name.entry: entry]
            )
        case .exceedsDelivered(let sku, let allowed, let measure):
            describe(
                "at most \(measure.label(allowed)) of \(sku) came in this way and can still be taken out",
                [
                    Name.sku: sku, Name.limit: allowed, "unit": measure.unit,
                    "decimals": measure.decimals,
                ]
            )
        case .invoiceNotFound(let key):
            describe("invoice \(key) is not booked, or was taken back already", [Name.invoice: key])
        case .invoiceExists(let key, let id):
            describe(
                "invoice \(key) is already booked, against \(id)",
                [Name.invoice: key, Name.purchaseOrder: id]
            )
        case .maxTTLReached(let id, let latest):
            describe(
                "reservation \(id) cannot be held any longer",
                [Name.reservation: id, Name.latestExpireTime: latest.microseconds]
            )
        case .saleNotFound(let id): describe("there is no sale \(id)", [Name.sale: id])
        case .saleExists(let id): describe("sale \(id) already exists", [Name.sale: id])
        case .transferNotFound(let id): describe("there is no transfer \(id)", [Name.transfer: id])
        case .transferExists(let id): describe("transfer \(id) already exists", [Name.transfer: id])
        case .transferClosed(let id, let state):
            describe(
                "transfer \(id) is \(state.word)",
                [Name.transfer: id, Name.state: state.word]
            )
        case .countOutdated(let views):
            message = "the stock of every line has changed since it was counted; count again"
            detail = .countOutdated(views)
        case .batchRefused(let index, let refusal):
            let problem = Problem(refusal)
            message = "command \(index) of the batch: \(problem.reason): \(problem.message)"
            detail = .batchRefused(index: index, problem)
        case .storeNotRegistered(let id):
            describe("no agent is registered at \(id)", [Name.location: id])
        case .storeTaken(let id, let instance, let epoch):
            describe(
                "agent \(instance) is already registered at \(id); an operator can let another agent take over",
                [Name.location: id, Name.instance: instance, Name.epoch: epoch]
            )
        case .storeFrozen(let id):
            describe(
                "store \(id) is frozen because its chain of facts has forked; an operator must set up its agent again",
                [Name.location: id]
            )
        case .epochFenced(let id, let current):
            describe(
                "store \(id) is in epoch \(current); register again",
                [Name.location: id, Name.currentEpoch: current]
            )
        case .sequenceGap(let id, let expected):
            describe(
                "facts are missing: the cluster expects fact \(expected) of \(id) next",
                [Name.location: id, Name.expectedSequence: expected]
            )
        case .forked(let id, let sequence):
            describe(
                "fact \(sequence) of \(id) doesn't match the chain of facts that the cluster has recorded",
                [Name.location: id, Name.sequence: sequence]
            )
        case .staleEpoch(let id, let current):
            describe(
                "store \(id) is in epoch \(current)",
                [Name.location: id, Name.currentEpoch: current]
            )
        case .conflictNotFound(let key):
            describe("there is no open conflict \(key)", [Name.conflict: key])
        case .conflictStands(let key):
            describe(
                "conflict \(key) can't be closed by hand; it closes when its cause is fixed",
                [Name.conflict: key]
            )
        case .factNotFound(let mark):
            describe(
                "fact \(mark.sequence) of epoch \(mark.epoch) of \(mark.location) is not in quarantine",
                [
                    Name.location: mark.location, Name.epoch: mark.epoch,
                    Name.sequence: mark.sequence,
                ]
            )
        }
        retryDelay = reason.retryAfter.map { Milliseconds(UInt64($0) * 1_000) }
    }

    private mutating func describe(
        _ text: String,
        _ facts: [String: (any CustomStringConvertible)?]
    ) {
        message = text
        metadata = facts.compactMapValues { $0?.description }
    }

    /// Sets the detail, and a message like `not enough stock: 3 of A-1 at store-7 requested, 1 available`.
    private mutating func list(
        _ lines: [Shortage],
        _ kind: ([Shortage]) -> Detail,
        _ lead: String,
        _ left: String
    ) {
        detail = kind(lines)
        message = lead
        guard let first = lines.first else { return }
        let suffix = first.location.map { " at \($0)" } ?? ""
        message +=
            ": \(first.measure.label(first.requested)) of \(first.sku)\(suffix) requested, \(first.measure.label(first.available)) \(left)"
        if let note = first.unreachableNote { message += "; \(note)" }
        if lines.count > 1 { message += " (and \(lines.count - 1) more)" }
    }
}

extension Shortage {
    /// A note about units that are allotted to unreachable stores, or nil if there are none.
    package var unreachableNote: String? {
        unreachable > 0
            ? "\(measure.label(unreachable)) more in a store that can't be reached" : nil
    }
}

extension Refusal {
    /// Recovers the refusal from a problem.
    ///
    /// Returns nil if the problem isn't a refusal that this release knows.
    package init?(_ problem: Problem) {
        guard let reason = problem.reason.ofRefusal,
            let refusal = try? Self.read(reason, from: problem)
        else { return nil }
        self = refusal
    }

    private static func read(
        _ reason: Reason,
        from problem: Problem
    ) throws(ProblemMetadata.Missing) -> Refusal {
        typealias Name = MetadataName
        let read = ProblemMetadata(values: problem.metadata)
        return switch reason {
        case .insufficientStock, .exceedsOpenQuantity, .versionMismatch,
            .exceedsUnavailable, .exceedsSoldQuantity, .exceedsRequested,
            .exceedsInTransit, .countOutdated, .batchRefused:
            try read.require(problem.detail.flatMap(Self.init))
        case .itemNotFound: try .itemNotFound(read.id(Name.sku))
        case .itemArchived: try .itemArchived(read.id(Name.sku))
        case .barcodeTaken: try .barcodeTaken(read.id(Name.barcode), by: read.id(Name.sku))
        case .locationNotFound: try .locationNotFound(read.id(Name.location))
        case .locationClosed: try .locationClosed(read.id(Name.location))
        case .reservationNotFound: try .reservationNotFound(read.id(Name.reservation))
        case .reservationExists: try .reservationExists(read.id(Name.reservation))
        case .reservationExpired: try .reservationExpired(read.id(Name.reservation))
        case .reservationClosed:
            try .reservationClosed(read.id(Name.reservation), read.word(Name.state))
        case .reservationNotConfirmed: try .reservationNotConfirmed(read.id(Name.reservation))
        case .alreadyPaid: try .alreadyPaid(read.id(Name.reservation), read.id(Name.payment))
        case .priceChanged: try .priceChanged(read.id(Name.reservation), problem.currentPrices)
        case .orderWaiting: try .orderWaiting(read.id(Name.reservation))
        case .notOverdue: try .notOverdue(read.id(Name.reservation))
        case .exceedsPayment: try .exceedsPayment(remaining: read.remaining())
        case .orderNumberTaken: try .orderNumberTaken(read.id(Name.orderReference))
        case .returnExists: try .returnExists(read.id(Name.returnID))
        case .measuredItem: try .measuredItem(read.id(Name.sku))
        case .unitFixed where problem.metadata[Name.obstacle] != nil:
            try .unitKept(
                read.id(Name.sku),
                UnitObstacle(rawValue: read.value(Name.obstacle)) ?? UnitObstacle.allCases[0],
                at: problem.metadata[Name.location].flatMap { LocationID($0) }
            )
        case .itemNotPriced: try .itemNotPriced(read.id(Name.sku))
        case .skuTaken: try .skuTaken(read.id(Name.newSKU), by: read.id(Name.sku))
        case .deliveryNotFound: try .deliveryNotFound(read.value(Name.entry))
        case .exceedsDelivered:
            try .exceedsDelivered(read.id(Name.sku), allowed: read.value(Name.limit), read.measure)
        case .invoiceNotFound: try .invoiceNotFound(read.id(Name.invoice))
        case .unitFixed: try .unitFixed(read.id(Name.sku))
        case .supplierNotFound: try .supplierNotFound(read.id(Name.supplier))
        case .supplierExists: try .supplierExists(read.id(Name.supplier))
        case .purchaseOrderNotFound: try .purchaseOrderNotFound(read.value(Name.purchaseOrder))
        case .purchaseOrderState:
            try .purchaseOrderState(read.value(Name.purchaseOrder), read.word(Name.state))
        case .exceedsOrdered:
            try .exceedsOrdered(read.id(Name.sku), allowed: read.value(Name.limit), read.measure)
        case .invoiceExists:
            try .invoiceExists(read.id(Name.invoice), read.value(Name.purchaseOrder))
        case .maxTTLReached:
            try .maxTTLReached(
                read.id(Name.reservation),
                latest: LogTime(microseconds: read.value(Name.latestExpireTime))
            )
        case .holdQuotaExceeded: try .holdQuotaExceeded(read.owner(), limit: read.value(Name.limit))
        case .quantityUnusual:
            try .quantityUnusual(
                read.id(Name.sku),
                read.id(Name.location),
                bound: Int32(clamping: read.value(Name.limit) as Int)
            )
        case .quantityOverflow: try .quantityOverflow(read.id(Name.sku), read.id(Name.location))
        case .stockRemains: .stockRemains(try? read.id(Name.sku), try? read.id(Name.location))
        case .reasonRequired: .reasonRequired
        case .malformed: try .malformed(read.require(problem.violations.first))
        case .saleNotFound: try .saleNotFound(read.id(Name.sale))
        case .saleExists: try .saleExists(read.id(Name.sale))
        case .transferNotFound: try .transferNotFound(read.id(Name.transfer))
        case .transferExists: try .transferExists(read.id(Name.transfer))
        case .transferClosed: try .transferClosed(read.id(Name.transfer), read.word(Name.state))
        case .idempotencyKeyReused: try .idempotencyKeyReused(read.id(Name.request))
        case .storeNotRegistered: try .storeNotRegistered(read.id(Name.location))
        case .storeFrozen: try .storeFrozen(read.id(Name.location))
        case .storeTaken:
            try .storeTaken(
                read.id(Name.location),
                instance: read.id(Name.instance),
                epoch: read.value(Name.epoch)
            )
        case .epochFenced:
            try .epochFenced(read.id(Name.location), current: read.value(Name.currentEpoch))
        case .staleEpoch:
            try .staleEpoch(read.id(Name.location), current: read.value(Name.currentEpoch))
        case .sequenceGap:
            try .sequenceGap(read.id(Name.location), expected: read.value(Name.expectedSequence))
        case .forked: try .forked(read.id(Name.location), sequence: read.value(Name.sequence))
        case .conflictNotFound: try .conflictNotFound(read.value(Name.conflict))
        case .conflictStands: try .conflictStands(read.value(Name.conflict))
        case .factNotFound: try .factNotFound(read.mark())
        }
    }

    private init?(_ detail: Problem.Detail) {
        switch detail {
        case .insufficientStock(let shortages): self = .insufficientStock(shortages)
        case .exceedsOpenQuantity(let shortages): self = .exceedsOpenQuantity(shortages)
        case .versionMismatch(let current): self = .versionMismatch(current: current)
        case .exceedsUnavailable(let shortages): self = .exceedsUnavailable(shortages)
        case .exceedsSoldQuantity(let shortages): self = .exceedsSoldQuantity(shortages)
        case .exceedsRequested(let shortages): self = .exceedsRequested(shortages)
        case .exceedsInTransit(let shortages): self = .exceedsInTransit(shortages)
        case .countOutdated(let views): self = .countOutdated(views)
        case .batchRefused(let index, let problem):
            guard let refusal = Refusal(problem) else { return nil }
            self = .batchRefused(index: index, refusal)
        }
    }
}
