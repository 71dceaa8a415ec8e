import Foundation
import Ledger

/// Parses the fields of a message and collects format violations; the ledger validates the values.
///
/// An invalid field yields a placeholder, which is never used because the caller checks ``finish(_:)`` or ``isClean``
/// first. Field paths are autoclosures, so they cost nothing for a valid message.
struct FieldReader {
    private var violations: [FieldViolation] = []
    /// The prefix of field paths while a command inside a batch is being read, such as `commands[2].`.
    private var prefix = ""

    /// For each path prefix, the message's line indices of a reservation's lines with and without a location.
    private var mixedLines: [String: (placed: [Int], unplaced: [Int])] = [:]

    /// Reads one command of a batch, adding `prefix` to the path of each violation.
    mutating func within(_ prefix: String, _ read: (inout FieldReader) -> Void) {
        self.prefix = prefix
        read(&self)
        self.prefix = ""
    }

    /// Whether no violation has been recorded so far.
    var isClean: Bool { violations.isEmpty }

    /// Runs the ledger's validation of the request, and throws if that or the parsing found a violation.
    mutating func finish(_ request: Request) throws(InvalidRequest) {
        for violation in request.validateWithTimeZones() {
            let path = path(violation.field, in: request.command)
            refuse(path, violation.description)
        }
        guard violations.isEmpty else { throw InvalidRequest(violations: violations) }
    }

    mutating func refuse(_ path: @autoclosure () -> String, _ description: String) {
        guard violations.count < LedgerLimits.violationsMax else { return }
        violations.append(FieldViolation(field: prefix + path(), description: description))
    }

    /// Translates a field path from the ledger's names to the protobuf message's names.
    private func path(_ field: String, in command: Command, prefix: String = "") -> String {
        if case .batch(let batch) = command,
            let (index, rest) = Self.element("commands", of: field),
            rest.hasPrefix("."), batch.commands.indices.contains(index)
        {
            let prefix = "commands[\(index)]."
            return path(String(rest.dropFirst()), in: batch.commands[index], prefix: prefix)
        }
        return prefix + path(field, in: command, of: prefix)
    }

    private func path(_ field: String, in command: Command, of prefix: String) -> String {
        switch field {
        case "ttl": return "ttl_ms"
        case "sale": return "sale_id"
        case "to": return "to_location_id"
        case "unplaced": return "lines"
        case "complete_through": return "complete_through_us"
        case "conflict": return "conflict_id"
        case "base_price.amount": return "base_price.price.amount"
        case "online_share": return "settings.online_share"
        default: break
        }
        // The message has one list of lines, which the ledger splits into placed and unplaced lines.
        if let mixed = mixedLines[prefix] {
            for (name, lineIndices) in [("lines", mixed.placed), ("unplaced", mixed.unplaced)] {
                if let (index, rest) = Self.element(name, of: field),
                    lineIndices.indices.contains(index)
                {
                    return "lines[\(lineIndices[index])]\(rest)"
                }
            }
        }
        // The message has a map where the ledger has a sorted list.
        if let (index, _) = Self.element("attributes", of: field),
            let attributes = command.attributes, attributes.indices.contains(index)
        {
            return "attributes[\"\(attributes[index].name.prefix(64))\"]"
        }
        return field
    }

    /// Splits a path like `name[3].rest` into its index and the rest.
    private static func element(
        _ name: String,
        of field: String
    ) -> (index: Int, rest: Substring)? {
        guard field.hasPrefix(name + "["), let end = field.firstIndex(of: "]"),
            let index = Int(field[..<end].dropFirst(name.count + 1))
        else { return nil }
        return (index, field[field.index(after: end)...])
    }
}

extension Command {
    fileprivate var attributes: [Attribute]? {
        switch self {
        case .upsertItem(let item): item.attributes
        case .setOffer(let offer): offer.attributes
        default: nil
        }
    }
}

extension FieldReader {
    /// Parses a required identifier.
    mutating func identifier<ID: ClientIdentifier>(
        _ text: String,
        _ path: @autoclosure () -> String
    ) -> ID {
        if let id = ID(text) { return id }
        refuse(path(), text.isEmpty ? ViolationText.missing : ID.rule.words)
        return ID(unchecked: "?")
    }

    /// Parses an optional identifier; the empty string means that it is absent.
    mutating func optionalIdentifier<ID: ClientIdentifier>(
        _ text: String,
        _ path: @autoclosure () -> String
    ) -> ID? {
        text.isEmpty ? nil : identifier(text, path())
    }

    /// Parses a required enum value; 0 (unspecified) and unknown numbers are violations.
    mutating func choice<Choice: RawRepresentable<UInt8>>(
        _ number: Int,
        _ path: @autoclosure () -> String,
        else placeholder: Choice
    ) -> Choice {
        if let choice = Choice(number: number) { return choice }
        refuse(path(), number == 0 ? ViolationText.missing : ViolationText.unknownChoice)
        return placeholder
    }

    mutating func date(_ text: String, _ path: @autoclosure () -> String) -> CalendarDate {
        if let date = CalendarDate(text) { return date }
        refuse(path(), text.isEmpty ? ViolationText.missing : CalendarDate.form)
        return .latest
    }

    mutating func purchaseOrder(
        _ text: String,
        _ path: @autoclosure () -> String
    ) -> PurchaseOrderID {
        if let id = PurchaseOrderID(text) { return id }
        refuse(path(), text.isEmpty ? ViolationText.missing : PurchaseOrderID.form)
        return PurchaseOrderID(number: 0)
    }

    mutating func conflict(_ text: String, _ path: @autoclosure () -> String) -> StoreRecordKey {
        if let key = StoreRecordKey(text) { return key }
        refuse(path(), text.isEmpty ? ViolationText.missing : ViolationText.notAConflict)
        return .fork(LocationKey(0))
    }

    mutating func hash(_ bytes: Data, _ path: @autoclosure () -> String) -> FactHash {
        if let hash = FactHash(bytes: bytes) { return hash }
        refuse(path(), "must be 32 bytes")
        return .start
    }

    mutating func lines(_ protos: [ProtoStockLine]) -> [StockLine] {
        protos.enumerated().map { StockLine($1, &self, at: "lines[\($0)].") }
    }

    /// Splits lines into those with a location and those for which the ledger must choose one.
    mutating func mixedLines(
        _ protos: [ProtoStockLine]
    ) -> (placed: [StockLine], unplaced: [ItemLine]) {
        var lines: (placed: [StockLine], unplaced: [ItemLine]) = ([], [])
        var lineIndices: (placed: [Int], unplaced: [Int]) = ([], [])
        for (index, proto) in protos.enumerated() {
            if proto.locationID.isEmpty {
                let sku: SKU = identifier(proto.sku, "lines[\(index)].sku")
                lines.unplaced.append(ItemLine(sku: sku, quantity: proto.quantity))
                lineIndices.unplaced.append(index)
            } else {
                lines.placed.append(StockLine(proto, &self, at: "lines[\(index)]."))
                lineIndices.placed.append(index)
            }
        }
        if !lineIndices.unplaced.isEmpty { mixedLines[prefix] = lineIndices }
        return lines
    }
}

/// The descriptions of common violations in a message's fields.
enum ViolationText {
    static let missing = "is required"
    static let ofTheBatch = "must be left out inside a batch; set it on the batch itself"
    static let notAConflict = "must be a conflict id, as shown in the list of conflicts"
    static let unknownChoice = "is not a value that this node knows"
}
