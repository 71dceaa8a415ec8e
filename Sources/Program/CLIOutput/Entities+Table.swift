package import Ledger
import LedgerAPI
package import LedgerClient
import Shapes

/// Table output for the ledger's entities.
extension Table {
    /// Returns a table of stock levels, in which AVAILABLE is ON HAND minus the other quantities.
    ///
    /// The columns ALLOTTED and UNAVAILABLE are left out if they are zero in every row.
    package static func levels(_ levels: [LevelView], _ measures: Measures) -> Table {
        var columns: [Selection<LevelView>] = [
            "sku", "location", .property("onHand") { $0.level.onHand < 0 ? .bad : .plain },
            "reserved",
        ]
        if levels.contains(where: { $0.level.allotted != 0 }) { columns.append("allotted") }
        if levels.contains(where: { $0.level.unavailable != 0 }) { columns.append("unavailable") }
        columns += [.property("available") { $0.level.available < 0 ? .bad : .plain }, "version"]
        return Table(of: levels, as: LevelView.shape, .commandLine(measures), showing: columns)
    }

    /// Returns a table of reservations.
    ///
    /// The payment columns appear only if a reservation has been paid, and NOTE only if one waits or is at risk.
    package static func reservations(_ reservations: [Reservation]) -> Table {
        var columns: [Column<Reservation>] = [
            .left("RESERVATION") { Cell($0.id.text) },
            .left("OWNER") { "\($0.owner.kind.word.lowercased()):\($0.owner.reference)" },
            .left("STATE") { Cell($0.state.word, $0.state.tone) },
            .left("EXPIRES") { Cell($0.state == .held ? $0.expireTime.text : "") },
            .left("ORDER") { Cell($0.orderReference?.text ?? "") },
            .right("VERSION") { "\($0.version)" },
        ]
        if reservations.contains(where: { $0.payment != nil }) {
            columns.append(.left("PAID") { Cell($0.payment?.time.text ?? "") })
            columns.append(.left("PAYMENT") { Cell($0.payment?.reference.text ?? "") })
        }
        if reservations.contains(where: { $0.isKnownAtRisk || $0.wait != nil }) {
            columns.append(
                .left("NOTE") { order in
                    if order.isKnownAtRisk { return Cell("at risk", .bad) }
                    return order.wait.map { Cell("\($0.kind.word.lowercased()) waits", .warning) }
                        ?? ""
                }
            )
        }
        return Table(of: reservations, columns: columns)
    }

    /// Returns a table of item availability.
    ///
    /// The columns about stores appear only if a store is offline.
    package static func availabilities(
        _ availabilities: [ItemAvailability],
        _ measures: Measures
    ) -> Table {
        var columns: [Column<ItemAvailability>] = [
            .left("SKU") { Cell($0.sku.text) },
            .left("STATUS") { Cell($0.status.word, $0.status.tone) },
            .right("AVAILABLE") { measures[$0.sku].cell($0.available) },
            .right("PRICE") {
                Cell(Money(amount: $0.price, currency: $0.currency).text(per: measures[$0.sku]))
            },
        ]
        if availabilities.contains(where: { !$0.isConnected }) {
            columns.append(.right("GUARANTEED") { measures[$0.sku].cell($0.guaranteed) })
            columns.append(
                .left("STORE") { entry in
                    let since = entry.knownThrough.map { ", sales known through \($0.text)" } ?? ""
                    return entry.isConnected ? "" : Cell("offline" + since, .warning)
                }
            )
        }
        return Table(of: availabilities, columns: columns)
    }
}

extension Reservation.State {
    fileprivate var tone: Table.Tone {
        switch self {
        case .held, .requested: .warning
        case .confirmed, .fulfilled: .good
        case .released: .plain
        case .expired: .bad
        }
    }
}

extension ItemAvailability.Status {
    fileprivate var tone: Table.Tone {
        switch self {
        case .inStock: .good
        case .lowStock, .backorder: .warning
        case .outOfStock, .unknownItem: .bad
        }
    }
}
