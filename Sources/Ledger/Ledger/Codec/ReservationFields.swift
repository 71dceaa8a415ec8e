/// The parts of a reservation that are stored as numbered fields, in front of its frozen layout.
struct ReservationFields: HasNumberedFields, Equatable {
    /// The waiting units of each line, or an empty list if no line has any.
    var waiting: [Quantity] = []
    var routing: OrderRouting?
    /// The total of each line, which is 0 where `lineQuantities` is.
    var lineTotals: [Int64] = []
    var lineQuantities: [Quantity] = []
    var shipping: Money?
    var discount: Money?
    /// The amount of ``Reservation/payment``.
    var paid: Money?
    var payments: [OrderPayment] = []
    var adjustments: [OrderAdjustment] = []
    var unsettled: [Money]?
    var booking: OrderBooking?
    var takenBack: [TakenBackEntry] = []

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.waiting, default: []), .init(2, \.routing), .init(3, \.lineTotals, default: []),
        .init(4, \.lineQuantities, default: []), .init(5, \.shipping), .init(6, \.discount),
        .init(7, \.paid), .init(8, \.payments, default: []), .init(9, \.adjustments, default: []),
        .init(10, \.unsettled), .init(11, \.booking), .init(12, \.takenBack, default: []),
    ]

    init() {}

    /// Returns nil if every field has its default.
    @inline(__always)
    init?(ifAny reservation: Reservation) {
        // Most reservations are plain holds, and building and comparing their fields costs as much as encoding them.
        guard reservation.box != nil || reservation.hasWaitingUnits else { return nil }
        self.init(reservation)
        if self == Self() { return nil }
    }

    init(_ reservation: Reservation) {
        if reservation.hasWaitingUnits { waiting = reservation.lines.map { $0.waiting } }
        guard reservation.box != nil else { return }
        let details = reservation.details
        routing = details.routing
        if let terms = details.terms {
            (lineTotals, lineQuantities) = (terms.lineTotals.map { $0 ?? 0 }, terms.lineQuantities)
            (shipping, discount) = (terms.shipping, terms.discount)
        }
        (paid, payments) = (details.payment?.amount, details.payments)
        (adjustments, unsettled) = (details.adjustments, details.unsettled)
        (booking, takenBack) = (details.booking, details.takenBack)
    }

    /// Completes a reservation that was decoded from the frozen layout.
    func add(to reservation: inout Reservation) throws(LedgerCodecError) {
        let counts = [0, reservation.lines.count]
        guard counts.contains(waiting.count), counts.contains(lineTotals.count),
            lineQuantities.count == lineTotals.count,
            lineTotals.allSatisfy((0...LedgerLimits.priceMax).contains),
            lineQuantities.allSatisfy((0...LedgerLimits.bucketMax).contains),
            payments.allSatisfy({ $0.amount != nil }),
            booking?.lines.allSatisfy({ (1...LedgerLimits.bucketMax).contains($0.quantity) })
                != false
        else { throw .outOfRange }
        for (index, units) in waiting.enumerated() {
            guard (0...reservation.lines[index].open).contains(units) else { throw .outOfRange }
            reservation.lines[index].waiting = units
        }
        var details = reservation.details
        details.routing = routing
        details.terms?.lineTotals = zip(lineTotals, lineQuantities).map { $1 > 0 ? $0 : nil }
        details.terms?.lineQuantities = lineQuantities
        details.terms?.shipping = shipping
        details.terms?.discount = discount
        details.payment?.amount = paid
        (details.payments, details.adjustments) = (payments, adjustments)
        (details.unsettled, details.booking, details.takenBack) = (unsettled, booking, takenBack)
        reservation.details = details
        guard ReservationFields(reservation) == self else { throw .notCanonical }
    }
}

extension Reservation {
    fileprivate var hasWaitingUnits: Bool { lines.contains { $0.waiting != 0 } }

    /// The reservation without the details that only numbered fields can hold, which may leave it with none.
    var frozen: Reservation {
        var (frozen, details) = (self, details)
        (details.routing, details.unsettled) = (nil, nil)
        (details.payments, details.adjustments) = ([], [])
        (details.booking, details.takenBack) = (nil, [])
        frozen.details = details
        return frozen
    }
}

extension OrderPayment: NumberedRecord {
    init() { self.init(reference: Reference(unchecked: "-"), time: LogTime(microseconds: 0)) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.reference, default: OrderPayment().reference),
        .init(2, \.time, default: OrderPayment().time), .init(3, \.amount),
    ]
}
