package import Ledger
import LedgerAPI
package import LedgerClient

/// The ledger's things as tables.
extension Table {
    /// On hand less the other buckets is what is available.
    ///
    /// Buckets that are empty in all rows are left out.
    package static func levels(_ levels: [LevelView]) -> Table {
        let buckets: [(title: String, units: KeyPath<StockLevel, Quantity>)] = [
            ("ALLOTTED", \.allotted), ("UNAVAILABLE", \.unavailable),
        ]
        let shown = buckets.filter { bucket in
            levels.contains { $0.level[keyPath: bucket.units] != 0 }
        }
        let numbers = ["ON HAND", "RESERVED"] + shown.map(\.title) + ["AVAILABLE", "VERSION"]
        var table = Table(
            columns: [("SKU", .left), ("LOCATION", .left)] + numbers.map { ($0, .right) }
        )
        for view in levels {
            let level = view.level
            var cells = [
                Cell(view.sku.text), Cell(view.location.text),
                Cell("\(level.onHand)", level.onHand < 0 ? .bad : .plain),
                Cell("\(level.reserved)"),
            ]
            cells += shown.map { Cell("\(level[keyPath: $0.units])") }
            cells += [
                Cell("\(level.available)", level.available < 0 ? .bad : .plain),
                Cell("\(level.version)"),
            ]
            table.add(row: cells)
        }
        return table
    }

    package static func reservation(_ reservation: Reservation) -> Table {
        reservations([reservation])
    }

    /// It has columns about payments only if one of the reservations is paid.
    package static func reservations(_ reservations: [Reservation]) -> Table {
        let hasPaid = reservations.contains { $0.payment != nil }
        var table = Table(
            columns: [
                ("RESERVATION", .left), ("OWNER", .left), ("STATE", .left), ("EXPIRES", .left),
                ("ORDER", .left), ("VERSION", .right),
            ] + (hasPaid ? [("PAID", .left), ("PAYMENT", .left)] : [])
        )
        for reservation in reservations {
            var cells = [
                Cell(reservation.id.text),
                Cell("\(reservation.owner.kind.word.lowercased()):\(reservation.owner.reference)"),
                Cell(reservation.state.word, reservation.state.tone),
                Cell(reservation.state == .held ? reservation.expireTime.text : ""),
                Cell(reservation.orderReference?.text ?? ""),
                Cell("\(reservation.version)"),
            ]
            if hasPaid {
                let payment = reservation.payment
                cells += [Cell(payment?.time.text ?? ""), Cell(payment?.reference.text ?? "")]
            }
            table.add(row: cells)
        }
        return table
    }

    package static func lines(_ lines: [ReservationLine]) -> Table {
        var table = Table(
            ("SKU", .left),
            ("LOCATION", .left),
            ("REQUESTED", .right),
            ("OPEN", .right),
            ("FULFILLED", .right),
            ("RELEASED", .right),
            ("RETURNED", .right)
        )
        for line in lines {
            table.add(
                Cell(line.sku.text),
                Cell(line.location.text),
                Cell("\(line.requested)"),
                Cell("\(line.open)"),
                Cell("\(line.fulfilled)"),
                Cell("\(line.released)"),
                Cell("\(line.returned)", line.returned > 0 ? .warning : .plain)
            )
        }
        return table
    }

    /// It has columns about stores only if one of them is offline.
    package static func availabilities(_ availabilities: [ItemAvailability]) -> Table {
        let hasOffline = availabilities.contains { !$0.isConnected }
        var table = Table(
            columns: [("SKU", .left), ("STATUS", .left), ("AVAILABLE", .right), ("PRICE", .right)]
                + (hasOffline ? [("GUARANTEED", .right), ("STORE", .left)] : [])
        )
        for entry in availabilities {
            var cells = [
                Cell(entry.sku.text),
                Cell(entry.status.word, entry.status.tone),
                Cell("\(entry.available)"),
                Cell(Price(amount: entry.price, currency: entry.currency).text),
            ]
            if hasOffline {
                let since = entry.knownThrough.map { ", sales known through \($0.text)" } ?? ""
                cells += [
                    Cell("\(entry.guaranteed)"),
                    entry.isConnected ? "" : Cell("offline" + since, .warning),
                ]
            }
            table.add(row: cells)
        }
        return table
    }
}

extension Reservation.State {
    fileprivate var tone: Table.Tone {
        switch self {
        case .held: .warning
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
