/// A payment, a refund or a waiver that was recorded by mistake, and no longer counts.
public struct TakenBackEntry: Equatable, Sendable {
    public enum Kind: UInt8, Sendable {
        case payment = 1
        case refund = 2
        case waiver = 3
    }

    public var kind: Kind
    /// The identifier of the payment or the refund.
    public var reference: Reference?
    /// The money that was recorded, or the change that the waiver made to the total, for each currency.
    public var amounts: [Money]
    /// The version that the order had after the refund or the waiver, or 0 for a payment.
    public var originalVersion: UInt64
    /// The version that the order had after the entry was taken back, which its opposite adjustments have too.
    public var version: UInt64

    public init(
        kind: Kind,
        reference: Reference?,
        amounts: [Money],
        originalVersion: UInt64,
        version: UInt64
    ) {
        self.kind = kind
        self.reference = reference
        self.amounts = amounts
        self.originalVersion = originalVersion
        self.version = version
    }
}

extension TakenBackEntry.Kind: FieldValue {}

extension TakenBackEntry: NumberedRecord {
    init() {
        self.init(kind: .payment, reference: nil, amounts: [], originalVersion: 0, version: 0)
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.kind, default: .payment), .init(2, \.reference),
        .init(3, \.amounts, default: []),
        .init(4, \.originalVersion, default: 0), .init(5, \.version, default: 0),
    ]
}

/// Takes entries back; the order must already have the version with which it will be stored.
extension Reservation {
    /// The version of the latest waiver that has not been taken back, if there is one.
    public var latestWaiver: UInt64? {
        let void = Set(takenBack.flatMap { [$0.originalVersion, $0.version] })
        return adjustments.last { $0.kind == .waived && !void.contains($0.version) }?.version
    }

    /// What has not been taken back of the adjustments by refunds and waivers, for each version, kind and currency.
    private var standingAdjustments: [OrderAdjustment] {
        let originals = Dictionary(takenBack.map { ($0.version, $0.originalVersion) }) { $1 }
        var sums: [OrderAdjustment] = []
        for var new in adjustments where new.kind != .lapsed && new.kind != .repriced {
            new.version = originals[new.version] ?? new.version
            let index = sums.lastIndex {
                ($0.version, $0.kind, $0.amount.currency)
                    == (new.version, new.kind, new.amount.currency)
            }
            if let index {
                sums[index].amount.amount += new.amount.amount
            } else {
                sums.append(new)
            }
        }
        return sums.filter { $0.amount.amount != 0 }
    }

    func hasTakenBack(_ kind: TakenBackEntry.Kind, _ reference: Reference) -> Bool {
        takenBack.contains { $0.kind == kind && $0.reference == reference }
    }

    mutating func takeBack(payment reference: Reference) -> Refusal? {
        let mistaken = payments.filter { $0.reference == reference }
        guard let first = mistaken.first else {
            return .malformed(
                "payment",
                "must be the id of one of the order's payments, and not a till's receipt"
            )
        }
        payments.removeAll { $0.reference == reference }
        // A payment that followed the mark settled something else, such as a heavier hand-over.
        if let mark = payment, first.time <= mark.time { payment = nil }
        if accounts.contains(where: { $0.refunded > $0.paid }) {
            return .malformed(
                "payment",
                "has been refunded wholly or in part; take the refund back first"
            )
        }
        note(.payment, reference, mistaken.compactMap(\.amount), original: 0)
        return nil
    }

    mutating func takeBack(refund reference: Reference) -> Refusal? {
        let mistaken = refunds.indices.filter {
            refunds[$0].id ?? refunds[$0].receipt == reference && refunds[$0].payment != nil
        }
        guard let original = mistaken.last.map({ refunds[$0].version }) else {
            return .malformed("refund", "must be the id of one of the order's refunds")
        }
        let own = mistaken.filter { refunds[$0].version == original }
        let tenders = own.flatMap { refunds[$0].payment?.tenders ?? [] }
        guard tenders.allSatisfy({ $0.label == Payment.external }) else {
            return .malformed(
                "refund",
                "was paid out by a till; record a payment if the money has come back"
            )
        }
        let amounts = own.compactMap { refunds[$0].amount }
        // The id stays, so that a return that is sent again is still recognized.
        for index in own { refunds[index].payment = nil }
        refunds.removeAll { $0.id == nil && $0.payment == nil }
        if let refusal = reverseAdjustments(of: original, upTo: amounts) { return refusal }
        note(.refund, reference, amounts, original: original)
        return nil
    }

    mutating func takeBackWaiver() -> Refusal? {
        guard let original = latestWaiver else {
            return .malformed("reservation_id", "has no waiver to take back")
        }
        var sums = MoneySums()
        for adjustment in adjustments where adjustment.version == original {
            sums.add(adjustment.amount)
        }
        if let refusal = reverseAdjustments(of: original, upTo: nil) { return refusal }
        if payment?.reference == .waived { payment = nil }
        let amounts = sums.currencies.map { Money(amount: Int64(clamping: sums[$0]), currency: $0) }
        note(.waiver, nil, amounts, original: original)
        return nil
    }

    /// Adds the opposite of the adjustments that a refund or a waiver made, less the part that has lapsed since.
    ///
    /// A shop's revision may bring several refunds, which share a version. Each takes back at most its own amounts.
    private mutating func reverseAdjustments(of original: UInt64, upTo refund: [Money]?) -> Refusal?
    {
        let (standing, field) = (standingAdjustments, refund == nil ? "waiver" : "refund")
        let refundVersions = Set(refunds.filter { $0.payment != nil }.map(\.version))
        // The goodwill of a later refund, and a later waiver, were calculated from a balance that this changes.
        guard latestWaiver ?? 0 <= original,
            !standing.contains(where: {
                $0.version > original && refundVersions.contains($0.version)
            })
        else {
            return .malformed(field, "is followed by goodwill or a waiver; take that back first")
        }
        var left = MoneySums()
        for amount in refund ?? [] { left.add(amount) }
        for adjustment in standing.reversed() where adjustment.version == original {
            let currency = adjustment.amount.currency
            var change = Int128(adjustment.amount.amount)
            if refund != nil { change = max(change, -left[currency]) }
            left.add(change, in: currency)
            let lapsed = adjustments.filter {
                $0.kind == .lapsed && $0.version > original && $0.amount.currency == currency
            }.reduce(Int128(0)) { $0 + Int128($1.amount.amount) }
            adjust(by: -change, in: currency, as: adjustment.kind)
            guard change < 0, lapsed > 0, [.goodwill, .waived].contains(adjustment.kind) else {
                continue
            }
            guard tillPayments.allSatisfy({ $0.discount == 0 }) else {
                return .malformed(
                    field,
                    "has lapsed together with a till's discount; record a payment or a refund for the difference"
                )
            }
            adjust(by: -min(lapsed, -change), in: currency, as: .lapsed)
        }
        return nil
    }

    private mutating func note(
        _ kind: TakenBackEntry.Kind,
        _ reference: Reference?,
        _ amounts: [Money],
        original: UInt64
    ) {
        takenBack.append(
            TakenBackEntry(
                kind: kind,
                reference: reference,
                amounts: amounts,
                originalVersion: original,
                version: version
            )
        )
    }

    /// Moves the deadline for payment to at least a day from now, so that undoing a mistake cancels no order.
    mutating func allowTimeToPay(from now: LogTime) {
        guard let payBy = terms?.payBy else { return }
        terms?.payBy = max(
            payBy,
            OrderPolicy(unpaidMinutes: 24 * 60).payBy(confirmedAt: now) ?? payBy
        )
    }
}
