import Ledger

/// Typed accessors for the strings in `Problem.metadata`.
struct ProblemMetadata {
    private var metadata: [String: String]

    init(_ metadata: [String: String]) { self.metadata = metadata }

    var sku: SKU? { identifier(MetadataName.sku) }
    var location: LocationID? { identifier(MetadataName.location) }
    var reservation: ReservationID? { identifier(MetadataName.reservation) }
    var request: RequestID? { identifier(MetadataName.request) }
    var sale: SaleID? { identifier(MetadataName.sale) }
    var transfer: TransferID? { identifier(MetadataName.transfer) }
    var transferState: Transfer.State? {
        metadata[MetadataName.state].flatMap(Transfer.State.init(word:))
    }
    var purchaseOrder: PurchaseOrderID? {
        metadata[MetadataName.purchaseOrder].flatMap { PurchaseOrderID($0) }
    }
    var purchaseState: PurchaseOrder.State? {
        metadata[MetadataName.state].flatMap(PurchaseOrder.State.init(word:))
    }
    /// The unit and the decimal places of ``limit``.
    var limitMeasure: Measure {
        Measure(unit: metadata["unit"] ?? "", decimals: number("decimals") ?? 0)
    }
    var limit: Int? { metadata[MetadataName.limit].flatMap { Int($0) } }
    var latestExpireTime: LogTime? {
        metadata[MetadataName.latestExpireTime].flatMap { UInt64($0) }
            .map(LogTime.init(microseconds:))
    }
    var state: Reservation.State? {
        metadata[MetadataName.state].flatMap(Reservation.State.init(word:))
    }
    var owner: Owner? {
        both(
            metadata[MetadataName.ownerKind].flatMap(Owner.Kind.init(word:)),
            identifier(MetadataName.ownerReference) as Reference?
        ).map(Owner.init)
    }
    var remaining: Money? {
        both(number(MetadataName.remaining) as Int64?, metadata[MetadataName.currency])
            .map { Money(amount: $0, currency: $1) }
    }

    var instance: Reference? { identifier(MetadataName.instance) }
    var epoch: UInt32? { number(MetadataName.epoch) }
    var currentEpoch: UInt32? { number(MetadataName.currentEpoch) }
    var sequence: UInt64? { number(MetadataName.sequence) }
    var expectedSequence: UInt64? { number(MetadataName.expectedSequence) }
    var conflict: StoreRecordKey? { metadata[MetadataName.conflict].flatMap { StoreRecordKey($0) } }
    var mark: FactMark? {
        guard let location, let epoch, let sequence else { return nil }
        return FactMark(location: location, epoch: epoch, sequence: sequence)
    }

    private func number<Number: FixedWidthInteger>(_ name: String) -> Number? {
        metadata[name].flatMap { Number($0) }
    }

    func identifier<ID: ClientIdentifier>(_ name: String) -> ID? {
        metadata[name].flatMap { ID($0) }
    }

    func both<First, Second>(_ first: First?, _ second: Second?) -> (First, Second)? {
        guard let first, let second else { return nil }
        return (first, second)
    }
}
