import CLIArguments
import CLIOutput
package import Ledger
import LedgerAPI
import ProcessSupport
package import Tabular

/// Maps the rows of a file of holds, `reservation,owner,sku,location,quantity[,ttl|,expires][,state][,waiting]`.
///
/// Consecutive rows of the same reservation become one hold. An export of reservations can be imported, because rows
/// whose state isn't HELD are skipped. A hold with waiting units may request, so that they wait again if their store is offline.
package struct ReservationRows: RowMapping {
    package static let kind = "reservations"
    package static let columns: [TableColumn] = [
        TableColumn(name: "reservation", alsoCalled: ["reserva"]),
        TableColumn(name: "owner", alsoCalled: ["dono", "para"]),
        TableColumn.sku, TableColumn.location,
        TableColumn(name: "quantity", alsoCalled: ["requested"] + ColumnName.quantities),
        .optional("ttl"), .optional("expires"), .optional("state"), .optional("waiting"), .unit,
    ]
    private static let ttlDefault = LedgerLimits.ttlMax

    private let format: FieldFormat
    private let reservation: Int
    private let owner: Int
    private let sku: Int
    private let location: Int
    private let quantity: Int
    private let ttl: Int?
    private let expires: Int?
    private let state: Int?
    private let waiting: Int?
    private let unit: Int?
    /// The current time, read once, so that all rows of a reservation get the same time to live.
    private let now = LogTime.now

    package init(_ header: TableHeader, _ format: FieldFormat) {
        self.format = format
        reservation = header.required("reservation")
        owner = header.required("owner")
        sku = header.required("sku")
        location = header.required("location")
        quantity = header.required("quantity")
        ttl = header.index(of: "ttl")
        expires = header.index(of: "expires")
        state = header.index(of: "state")
        waiting = header.index(of: "waiting")
        unit = header.index(of: "unit")
    }

    package var numbers: [NumberField] { [NumberField(index: quantity, sku: sku)] }

    package func skips(_ row: TableRow) -> Bool {
        if let state = state.flatMap({ Reservation.State(word: row.trimmed($0).uppercased()) }) {
            guard state == .held else { return true }
        }
        guard let end = expires.flatMap({ try? TimeArgument.parsed(row.trimmed($0)) }) else {
            return false
        }
        return end.time <= now
    }

    package func join(_ next: Command, to command: inout Command) -> Bool {
        guard case .reserve(var hold) = command, case .reserve(let further) = next,
            hold.reservation == further.reservation, hold.owner == further.owner,
            hold.ttl == further.ttl, hold.lines.count < LedgerLimits.linesMax
        else { return false }
        hold.lines += further.lines
        hold.mayRequest = hold.mayRequest || further.mayRequest
        command = .reserve(hold)
        return true
    }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let stateText = state.map(row.trimmed) ?? ""
        guard stateText.isEmpty || Reservation.State(word: stateText.uppercased()) != nil else {
            throw Rejection(
                .invalidWord,
                "state '\(Printable.shortened(stateText))' must be HELD, REQUESTED, CONFIRMED, FULFILLED, RELEASED or EXPIRED"
            )
        }
        let ttl = try ttl(of: row)
        let ownerText = row.trimmed(owner)
        guard let owner = try? Arguments.owner(ownerText) else {
            throw Rejection(
                .invalidWord,
                "owner '\(Printable.shortened(ownerText))' must be customer:REF, store:REF or "
                    + "order:REF"
            )
        }
        let item = try format.sku(row.trimmed(sku))
        let measure = try format.measure(of: item, row, unit: unit)
        let line = StockLine(
            sku: item,
            location: try format.locationNames.location(row.trimmed(location)),
            quantity: try format.quantity(row, quantity, isSigned: false, measure: measure)
        )
        var mayRequest = false
        if let waiting, !row.trimmed(waiting).isEmpty {
            let range = 0...line.quantity
            mayRequest = try format.number(row, waiting, "waiting", in: range, measure: measure) > 0
        }
        return .reserve(
            Reserve(
                reservation: try FieldText.identifier(
                    row.trimmed(reservation),
                    "reservation",
                    else: .invalidDocument
                ),
                owner: owner,
                lines: [line],
                ttl: ttl,
                mayRequest: mayRequest
            )
        )
    }

    /// Returns the hold's time to live, from the row's `ttl` or `expires` column, or else the default.
    private func ttl(of row: TableRow) throws(Rejection) -> Milliseconds {
        if let text = ttl.map(row.trimmed), !text.isEmpty {
            guard let ttl = try? Arguments.ttl(text) else {
                throw Rejection(
                    .invalidNumber,
                    "ttl '\(Printable.shortened(text))' must be 1ms to 1d, such as 30m"
                )
            }
            return ttl
        }
        guard let text = expires.map(row.trimmed), !text.isEmpty else { return Self.ttlDefault }
        let end: LogTime
        do { end = try TimeArgument.parsed(text).time } catch {
            throw Rejection(.invalidNumber, "expires \(error)")
        }
        // Clamp to the ledger's limits, because the exporting machine's clock may differ from this one's.
        let left = Milliseconds((max(end, now).microseconds - now.microseconds) / 1_000)
        return min(max(left, LedgerLimits.ttlMin), LedgerLimits.ttlMax)
    }
}
