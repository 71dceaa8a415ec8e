package import Ledger

/// The units of one item that a source's sales have handed over for an order, and that a void can take back.
///
/// The mirror drops an order once it is fulfilled, so only this record still connects the till's number with the order.
package struct SourceHandOver {
    /// The prefix of these records among the reader's, which deletes them when they are old.
    package static let prefix = "handed/"

    let order: ReservationID
    var units: Quantity = 0
    /// The further units of those sales, which the order didn't await and which were booked as sold.
    var surplus: Quantity = 0

    /// Returns the record's name for an item's first SKU, and for the number or id by which the sale named the order.
    package static func recordName(of sku: SKU, as name: Reference) -> String {
        "\(prefix)\(name) \(sku)"
    }

    /// Returns the record, which begins with the second of its last change.
    func record(at time: LogTime) -> String {
        "\(time.microseconds / 1_000_000) \(units) \(surplus) \(order)"
    }
}

extension SourceHandOver {
    init?(record: String) {
        let parts = record.split(separator: " ", maxSplits: 3)
        guard parts.count == 4, let units = Quantity(parts[1]), let surplus = Quantity(parts[2])
        else { return nil }
        self.init(order: ReservationID(unchecked: String(parts[3])), units: units, surplus: surplus)
    }
}
