import Foundation
import Ledger
import ODBC

/// The values that the statement for orders can have as parameters.
enum OrderField: String, CaseIterable {
    case order, reservation, sku, quantity, paid
}

/// One item of an order, as it was written back.
struct WrittenOrderLine: Codable, Equatable {
    /// The order's name at the till: its number, or else its id.
    var order: String
    var reservation: String
    var sku: String
    /// The units that are still to be handed over.
    var quantity: Quantity
    var isPaid: Bool
    /// True if a restore may have undone the line, which must then be written again.
    var isLost: Bool?

    var record: String {
        get throws { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
    }

    func value(_ field: OrderField, in measure: Measure) -> Parameter {
        switch field {
        case .order: .text(order)
        case .reservation: .text(reservation)
        case .sku: .text(sku)
        case .quantity: measure.decimals > 0 ? .text(measure.text(quantity)) : .integer(quantity)
        case .paid: .integer(isPaid ? 1 : 0)
        }
    }

    /// Returns the lines that the store has as open, by reservation and SKU.
    static func all(in destination: any Destination) async throws -> [String: WrittenOrderLine] {
        try await destination.records(prefixed: Record.order).mapValues {
            try Self(record: $0[...])
        }
    }
}

extension WrittenOrderLine {
    init(record: Substring) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(record.utf8))
    }
}
