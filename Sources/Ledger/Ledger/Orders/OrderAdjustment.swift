import Bytes

/// A change of an order's total that doesn't follow from its lines.
public struct OrderAdjustment: Equatable, Sendable {
    public enum Kind: UInt8, Sendable {
        /// A refund exceeded what was owed.
        case goodwill = 1
        /// An amount that was due or owed was settled without money.
        case waived = 2
        /// A till's discount, goodwill or a waiver no longer applies, because its goods came back or were cancelled.
        case lapsed = 3
        /// The part of goodwill or of a waiver that exceeded the goods, and so came off the shipping.
        case shipping = 4
        /// An offline till refunded more than was paid, and the excess was waived, which makes the total negative.
        case overpaid = 5
        /// A shop's revision changed the worth of units that had left; the lines include that, and reports need it.
        case repriced = 6
    }

    public var kind: Kind
    /// The change of the total, which is negative if the customer pays less.
    public var amount: Money
    /// The version that the order had after the change.
    public var version: UInt64

    public init(kind: Kind, amount: Money, version: UInt64) {
        self.kind = kind
        self.amount = amount
        self.version = version
    }
}

extension OrderAdjustment: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(kind.rawValue)
        amount.write(field: &bytes)
        bytes.append(varint: version)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(
            kind: try cursor.enumeration(bytes),
            amount: try cursor.money(bytes),
            version: try cursor.varint(bytes)
        )
    }
}

/// Adjusts an order's total; the order must already have the version with which it will be stored.
extension Reservation {
    mutating func adjust(by amount: Int128, in currency: String, as kind: OrderAdjustment.Kind) {
        guard amount != 0 else { return }
        let change = Money(amount: Int64(clamping: amount), currency: currency)
        adjustments.append(OrderAdjustment(kind: kind, amount: change, version: version))
    }

    /// Takes up to `amount` off the total: first off the goods, and then off the shipping.
    mutating func lowerTotal(by amount: Int128, in currency: String, as kind: OrderAdjustment.Kind)
    {
        guard amount > 0 else { return }
        let account = accounts[currency]
        let goods = min(amount, max(0, account.goods))
        adjust(by: -goods, in: currency, as: kind)
        adjust(by: -min(amount - goods, max(0, account.shipping)), in: currency, as: .shipping)
    }

    /// Lets the reductions lapse that exceed the worth of the remaining goods.
    mutating func lapseExcess() {
        guard !adjustments.isEmpty || !tillPayments.isEmpty else { return }
        for account in accounts where account.goods < 0 {
            adjust(by: -account.goods, in: account.currency, as: .lapsed)
        }
        lapseShopGoodwill()
    }

    /// Marks units of each line as returned, and returns the amounts by which that lowers the total.
    ///
    /// The units take their share of the tills' discounts along. That share is recorded, because a later hand-over
    /// with another discount must not change it.
    mutating func takeBack(_ quantities: [Quantity]) -> MoneySums {
        let before = accounts
        let (handed, earlier) = (
            netWorth(of: lines.map(\.fulfilled)), netWorth(of: lines.map(\.returned))
        )
        for (index, quantity) in zip(lines.indices, quantities) {
            lines[index].returned += quantity
        }
        let returned = netWorth(of: lines.map(\.returned))
        var discounts = MoneySums()
        for taken in tillPayments { discounts.add(taken.discount, in: taken.amount.currency) }
        for lapsed in adjustments where lapsed.kind == .lapsed {
            discounts.add(lapsed.amount, times: -1)
        }
        for currency in discounts.currencies where discounts[currency] > 0 {
            let kept = handed[currency] - earlier[currency]
            let part = returned[currency] - earlier[currency]
            let charged = (kept - discounts[currency]).portion(part, of: kept)
            adjust(by: part - charged, in: currency, as: .lapsed)
        }
        lapseExcess()
        var credit = MoneySums()
        for account in accounts {
            credit.add(before[account.currency].total - account.total, in: account.currency)
        }
        return credit
    }

    /// Books returned units, and as goodwill the part of their refund that exceeds their credit and what was owed.
    mutating func book(returnOf quantities: [Quantity], refunding refund: Money?) {
        let before = accounts
        let credit = takeBack(quantities)
        guard let refund else { return }
        let excess = Int128(refund.amount) - credit[refund.currency] - before[refund.currency].owed
        lowerTotal(by: excess, in: refund.currency, as: .goodwill)
    }
}
