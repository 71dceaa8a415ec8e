import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Synchronization

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Show changes as they happen, until Ctrl-C.",
        discussion: """
            Shows each change once and in order, starting now or after a position. Refusals are shown too. With \
            several nodes in --node, the command continues at the next node when one fails or is cut off, without \
            missing a change.

            Example: estoque watch --sku TEA-250 --location store-7 --output json
            """
    )

    @Option(
        help: ArgumentHelp("Show only this item; repeat the option for several.", valueName: "sku")
    )
    var sku: [SKU] = []

    @Option(
        help: ArgumentHelp(
            "Show only this location; repeat the option for several.",
            valueName: "location"
        )
    )
    var location: [LocationID] = []

    @Option(
        help: ArgumentHelp("Start with the changes after this position.", valueName: "position"),
        transform: Arguments.position
    )
    var after: Position?

    @Option(
        help: ArgumentHelp("Exit after this many changes.", valueName: "count"),
        transform: { text in
            guard let count = Int(text), count > 0 else {
                throw ValidationError("'\(text)' must be a whole number of at least 1")
            }
            return count
        }
    )
    var limit: Int?

    @Flag(
        help:
            "Show only changes to orders that have a recipient, were paid elsewhere, or were requested or moved."
    )
    var orders = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let filter = Mutex(
            WatchFilter(skus: Set(sku), locations: Set(location), isOfOrders: orders)
        )
        let printer = WatchPrinter(
            output: connection.output,
            colour: connection.output == .table && Terminal.outIsTerminal
        )
        if let header = printer.header { Self.show(header) }
        let nodes = try connection.nodes()
        var follower = WatchFollower(after: after, limit: limit) { entries in
            for entry in entries {
                if let entry = filter.withLock({ $0.follow(entry) }) {
                    Self.show(printer.text(entry))
                }
            }
        } counts: { entry in
            filter.withLock { $0.follow(entry) } != nil
        } notes: {
            Terminal.err("estoque: \($0)")
        }
        try await connection.streaming { client in
            // The journal names items by their present SKUs. If no node answers now, `follow` reports that.
            if !sku.isEmpty, let items = try? await client.items(sku, .stale).value {
                filter.withLock { $0.skus.formUnion(items.flatMap(\.skus)) }
            }
            follower.linkIdleTime = { await client.silence(of: $0) }
            follower.positionNow = { node in
                let status = try? await client.ask(ProtoGetStatusRequest(), of: node)
                return status.map { Position($0.appliedPosition) }
            }
            try await follower.follow(nodes, timeout: connection.timeout) { node, position, take in
                try await client.follow(after: position, at: node, onChanges: take)
            }
        }
    }

    /// Prints a line, and exits if standard output is closed or has failed, since `watch` would otherwise run forever.
    private static func show(_ line: String) {
        Terminal.out(line)
        Estoque.exitIfOutputFailed()
        if Terminal.outputState == .closed { Foundation.exit(0) }
    }
}

/// Selects the journal rows, and the movements within them, that match the command's filters.
struct WatchFilter: Sendable {
    var skus: Set<SKU>
    var locations: Set<LocationID>
    var isOfOrders = false

    /// Returns ``part(of:)``, after selecting the new SKU if the row renames a selected item.
    mutating func follow(_ entry: JournalEntry) -> JournalEntry? {
        if entry.kind == "RENAME_ITEM", let former = entry.reason, let new = entry.document,
            skus.contains(SKU(unchecked: former.text))
        {
            skus.insert(SKU(unchecked: new.text))
        }
        return part(of: entry)
    }

    /// Returns the journal row with only its matching movements, or nil if the row doesn't match the filter.
    func part(of entry: JournalEntry) -> JournalEntry? {
        if isOfOrders {
            // Match an order by its lines, because a confirmation has no stock movements.
            guard let order = entry.order,
                order.recipient != nil || order.isBookedElsewhere || order.routing != nil
            else { return nil }
            let former = order.routing?.formerLocations ?? []
            let isWanted = order.lines.contains { line in
                ([line.location] + former).contains { wants(line.sku, at: $0) }
            }
            return isWanted ? entry : nil
        }
        guard !skus.isEmpty || !locations.isEmpty else { return entry }
        if entry.movements.isEmpty { return isEdit(entry) ? entry : nil }
        var part = entry
        part.movements = entry.movements.filter { wants($0.sku, at: $0.location) }
        return part.movements.isEmpty ? nil : part
    }

    func wants(_ sku: SKU, at location: LocationID) -> Bool {
        (skus.isEmpty || skus.contains(sku)) && (locations.isEmpty || locations.contains(location))
    }

    /// Returns whether the row edits a selected item or location.
    ///
    /// The journal has the edited id as the row's document.
    private func isEdit(_ entry: JournalEntry) -> Bool {
        guard let document = entry.document?.text else { return false }
        switch entry.kind {
        case "UPSERT_ITEM", "RENAME_ITEM", "CHANGE_UNIT":
            return skus.contains(SKU(unchecked: document))
        case "UPSERT_LOCATION": return locations.contains(LocationID(unchecked: document))
        default: return false
        }
    }
}

/// Formats journal rows for `estoque watch`.
///
/// Columns have fixed widths, because rows are printed as they arrive.
struct WatchPrinter: Sendable {
    var output: OutputFormat
    var colour: Bool

    private static let widths = [9, 24, 16, 40, 9, 9, 9, 9]

    /// The table's header line, or nil for JSON output.
    var header: String? {
        guard output == .table else { return nil }
        let line = Self.line([
            "POSITION", "TIME", "WHAT", "STOCK", "CHANGE", "ON HAND", "RESERVED", "ALLOTTED",
        ])
        return colour ? "\u{1B}[1m\(line)\u{1B}[0m" : line
    }

    /// Formats a journal row as one line of JSON, or as one table line for each of its movements.
    func text(_ entry: JournalEntry) -> String {
        guard output == .table else { return entry.json.rendered }
        let head = ["\(entry.position.rawValue)", entry.logTime.text, entry.whatCell.text]
        guard !entry.movements.isEmpty else {
            let document = entry.document ?? entry.order?.orderReference
            return Self.line(head + [document?.text ?? "", "", "", ""])
        }
        return entry.movements.map { movement in
            let stock = "\(movement.sku)@\(movement.location)"
            let measure = entry.measures[movement.sku]
            let balance = movement.balance
            return Self.line(
                head + [stock, measure.signedLabel(movement.change.onHand)]
                    + [balance.onHand, balance.reserved, balance.allotted].map(measure.label)
            )
        }
        .joined(separator: "\n")
    }

    private static func line(_ cells: [String]) -> String {
        let padded = zip(cells, widths).enumerated().map { index, pair in
            let text = Printable.text(pair.0)
            let padding = String(repeating: " ", count: max(pair.1 - text.count, 0))
            return index == 0 || index > 3 ? padding + text : text + padding
        }
        var line = padded.joined(separator: "  ")
        while line.last == " " { line.removeLast() }
        return line
    }
}
