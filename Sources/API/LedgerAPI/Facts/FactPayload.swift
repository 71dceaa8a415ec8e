public import Ledger
import SwiftProtobuf

/// Encodes and decodes `estoque.v1.FactPayload`, the format in which an agent stores and sends a fact.
///
/// The bytes must never change once the agent has written them, because the hash chain covers them.
public enum FactPayload {
    /// The payload format's version for facts without a payment.
    ///
    /// Adding a field requires a new version.
    public static let version: UInt32 = 1
    /// The payload format's version for facts that include a payment.
    public static let paidVersion: UInt32 = 2
    /// The payload format's version for a hand-over that releases the rest, and for a return with an id or a refund.
    static let ordersVersion: UInt32 = 3
    /// The payload format's version for facts with measured items.
    static let measuredVersion: UInt32 = 4
    /// The payload format's version for a report of missing goods, and for a count that keeps them unavailable.
    static let missingVersion: UInt32 = 5
    /// The payload format's version for facts about an item whose unit has changed.
    static let decimalsVersion: UInt32 = 6
    /// The payload format's version for a return that voids a hand-over.
    static let voidVersion: UInt32 = 7
    /// The payload format's version for a sale with a discount on one line.
    static let lineDiscountVersion: UInt32 = 8

    /// Encodes a fact.
    /// - Parameters:
    ///   - fact: The fact, whose command must describe a physical event.
    ///   - time: When it happened, by the agent's clock. The time gives otherwise equal facts different
    ///     hashes, so a clone of the agent's database is detected by its first fact.
    /// - Returns: The kind, version and payload, which are both sent and hashed.
    public static func encode(
        _ fact: Fact,
        occurredAt time: LogTime = LogTime(microseconds: 0)
    ) -> (kind: UInt32, version: UInt32, bytes: [UInt8]) {
        guard let member = ProtoFactPayload.OneOf_What(fact.command) else {
            preconditionFailure("a fact's command must describe a physical event")
        }
        var proto = ProtoFactPayload()
        proto.occurredAtUs = time.microseconds
        proto.rightsEpoch = fact.rightsEpoch
        proto.rights = fact.rights
        proto.prices = fact.prices.map(ProtoMoney.init)
        proto.what = member
        proto.measured = fact.handlesMeasured
        proto.totals = fact.totals
        proto.decimals = fact.decimals
        if let payment = fact.payment { proto.payment = ProtoPayment(payment) }
        return (UInt32(fact.command.kind.rawValue), proto.version, proto.wireBytes)
    }

    /// Decodes a fact that a store has sent.
    ///
    /// Returns `.unknown` with the original bytes if the kind or version is unknown, or the payload can't be fully
    /// decoded or is invalid. The ledger quarantines such a fact, so that it doesn't block the facts after it.
    public static func decode(
        kind: UInt32,
        version: UInt32,
        bytes: [UInt8],
        at location: LocationID
    ) -> SubmittedFact.Content {
        guard bytes.count <= LedgerLimits.factBytesMax,
            let fact = sale(kind: kind, version: version, bytes: bytes)
                ?? anyFact(kind: kind, version: version, bytes: bytes),
            fact.violations(at: location).isEmpty
        else { return .unknown(UnreadFact(kind: kind, version: version, payload: bytes)) }
        return .known(fact)
    }

    static func sale(kind: UInt32, version: UInt32, bytes: [UInt8]) -> Fact? {
        guard kind == JournalRow.Kind.sell.rawValue, version == Self.version else { return nil }
        return try? SaleFactReader.fact(bytes.span.bytes)
    }

    static func anyFact(kind: UInt32, version: UInt32, bytes: [UInt8]) -> Fact? {
        guard let proto = try? ProtoFactPayload(serializedBytes: bytes), version == proto.version,
            let member = proto.what, proto.isWhole, member.isWhole,
            let command = member.command, command.kind.rawValue == kind
        else { return nil }
        var fact = Fact(
            command: command,
            rightsEpoch: proto.rightsEpoch,
            rights: proto.rights,
            prices: proto.prices.map(Money.init),
            payment: proto.hasPayment ? Payment(proto.payment) : nil
        )
        (fact.handlesMeasured, fact.totals) = (proto.measured, proto.totals)
        fact.decimals = proto.decimals
        return fact
    }
}

extension ProtoFactPayload {
    /// The oldest version that has all of the payload's fields, which the fact's hash covers.
    fileprivate var version: UInt32 {
        switch what {
        case _ where payment.discounts.contains { !$0.sku.isEmpty }: FactPayload.lineDiscountVersion
        case .return(let message)? where message.voids: FactPayload.voidVersion
        case _ where !decimals.isEmpty: FactPayload.decimalsVersion
        case .reportMissing?: FactPayload.missingVersion
        case .count(let message)? where !message.keepsUnavailable.isEmpty:
            FactPayload.missingVersion
        case _ where measured: FactPayload.measuredVersion
        case .fulfill(let message)? where message.releasesRest: FactPayload.ordersVersion
        case .return(let message)? where !message.returnID.isEmpty || message.hasRefund:
            FactPayload.ordersVersion
        default: hasPayment ? FactPayload.paidVersion : FactPayload.version
        }
    }

    /// Whether this release understands every field.
    ///
    /// Otherwise decoding would lose data from a newer agent.
    fileprivate var isWhole: Bool {
        guard unknownFields.data.isEmpty, prices.allSatisfy({ $0.unknownFields.data.isEmpty })
        else { return false }
        return !hasPayment || Payment(payment).map(ProtoPayment.init) == payment
    }
}

extension ProtoFactPayload.OneOf_What {
    /// Returns nil for a command that doesn't describe a physical event, and so can't be a fact.
    fileprivate init?(_ command: Command) {
        switch command {
        case .receive(let inner): self = .receive(.init(inner))
        case .adjust(let inner): self = .adjust(.init(inner))
        case .sell(let inner): self = .sell(.init(inner))
        case .fulfill(let inner): self = .fulfill(.init(inner))
        case .markUnavailable(let inner): self = .markUnavailable(.init(inner))
        case .writeOff(let inner): self = .writeOff(.init(inner))
        case .returnGoods(let inner): self = .return(.init(inner))
        case .count(let inner): self = .count(.init(inner))
        case .shipTransfer(let inner): self = .shipTransfer(.init(inner))
        case .receiveTransfer(let inner): self = .receiveTransfer(.init(inner))
        case .receivePurchase(let inner): self = .receivePurchase(.init(inner))
        case .reportMissing(let inner): self = .reportMissing(.init(inner))
        case .returnAllotment(let inner): self = .returnAllotment(.init(inner))
        default: return nil
        }
    }

    /// The command's request message, or nil for `returnAllotment`, which exists only as a fact.
    private var request: (any CommandMessage)? {
        switch self {
        case .receive(let message): message
        case .adjust(let message): message
        case .sell(let message): message
        case .fulfill(let message): message
        case .markUnavailable(let message): message
        case .writeOff(let message): message
        case .return(let message): message
        case .count(let message): message
        case .shipTransfer(let message): message
        case .receiveTransfer(let message): message
        case .receivePurchase(let message): message
        case .reportMissing(let message): message
        case .returnAllotment: nil
        }
    }

    /// Whether the message has no unknown fields, and no request id, actor or dry-run flag, which facts don't use.
    fileprivate var isWhole: Bool {
        if case .returnAllotment(let message) = self { return message.unknownFields.data.isEmpty }
        guard let request else { return false }
        return request.unknownFields.data.isEmpty && request.requestID.isEmpty
            && request.actor.isEmpty && !request.validateOnly
    }

    /// The decoded command, or nil if a field is malformed.
    fileprivate var command: Command? {
        var reader = FieldReader()
        let command: Command
        if case .returnAllotment(let message) = self {
            command = .returnAllotment(ReturnAllotment(message, &reader, at: ""))
        } else if let request {
            command = request.command(&reader)
        } else {
            return nil
        }
        return reader.isClean ? command : nil
    }
}
