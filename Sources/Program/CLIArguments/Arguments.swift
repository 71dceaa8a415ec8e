package import ArgumentParser
import CLIOutput
import Foundation
package import Ledger
import LedgerClient
import ProcessSupport

/// Parsers for command-line values.
///
/// Each error message shows the expected form.
package enum Arguments {
    /// Parses an identifier after normalizing it to NFC, so that it doesn't matter how accents were typed.
    package static func identifier<ID: ClientIdentifier>(_ text: String) throws -> ID {
        guard let id = ID(text.precomposedStringWithCanonicalMapping) else {
            throw ValidationError("'\(Printable.text(text))' \(ID.rule.words)")
        }
        return id
    }

    /// Parses `SKU@LOCATION`.
    ///
    /// Returns nil if the text has no `@`.
    package static func level(_ text: Substring) throws -> (sku: SKU, location: LocationID)? {
        // Split at the last `@`, because SKUs come from other systems and may contain one.
        guard let at = text.lastIndex(of: "@") else { return nil }
        return (
            try identifier(String(text[..<at])),
            try identifier(String(text[text.index(after: at)...]))
        )
    }

    /// Parses a duration with its unit, such as `250ms`, `5s`, `10m`, `2h` or `7d`.
    package static func duration(_ text: String) throws -> Duration {
        let digits = text.prefix { $0.isASCII && $0.isNumber }
        let milliseconds: Int64? =
            switch text[digits.endIndex...] {
            case "ms": 1
            case "s": 1_000
            case "m": 60_000
            case "h": 3_600_000
            case "d": 86_400_000
            default: nil
            }
        guard let number = Int64(digits), let milliseconds,
            case (let product, let overflow) = number.multipliedReportingOverflow(by: milliseconds),
            !overflow, product <= durationMillisecondsMax
        else {
            throw ValidationError(
                text,
                mustBe: "a number with its unit, such as 250ms, 5s, 10m, 2h or 7d"
            )
        }
        return .milliseconds(product)
    }

    /// The longest accepted duration: ten years, which is far below the point of overflow.
    private static let durationMillisecondsMax: Int64 = 315_360_000_000

    package static func ttl(_ text: String) throws -> Milliseconds {
        let ttl = Milliseconds(UInt64(try duration(text).milliseconds))
        guard ttl >= LedgerLimits.ttlMin, ttl <= LedgerLimits.ttlMax else {
            throw ValidationError(text, mustBe: "1ms to 1d")
        }
        return ttl
    }

    static func positiveDuration(_ text: String) throws -> Duration {
        let duration = try duration(text)
        guard duration > .zero else { throw ValidationError("'\(text)' must be more than 0") }
        return duration
    }

    /// Parses `customer:REF`, `store:REF` or `order:REF`.
    package static func owner(_ text: String) throws -> Owner {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        let kind: Owner.Kind? =
            switch parts.first {
            case "customer": .customer
            case "store": .store
            case "order": .order
            default: nil
            }
        guard parts.count == 2, let kind else {
            throw ValidationError(text, mustBe: "customer:REF, store:REF or order:REF")
        }
        return Owner(kind: kind, reference: try identifier(String(parts[1])))
    }

    /// Parses `NAME=VALUE`.
    ///
    /// The value may be empty, and may contain further equals signs.
    package static func attribute(_ text: String) throws -> Attribute {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty else {
            throw ValidationError(text, mustBe: "NAME=VALUE")
        }
        return Attribute(name: String(parts[0]), value: String(parts[1]))
    }

    /// Parses a currency code in any letter case, and returns it in upper case.
    package static func currency(_ text: String) throws -> String {
        guard Money.isCurrency(text.uppercased()) else {
            throw ValidationError("'\(Printable.text(text))' \(Money.ParseError.notACurrency)")
        }
        return text.uppercased()
    }

    /// Parses a comma-separated list of `HOST:PORT`, and drops duplicates.
    static func nodes(_ text: String) throws -> [NodeAddress] {
        var nodes: [NodeAddress] = []
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let node = NodeAddress(String(part)) else {
                throw ValidationError(part, mustBe: "HOST:PORT, such as 127.0.0.1:7011")
            }
            if !nodes.contains(node) { nodes.append(node) }
        }
        return nodes
    }

    package static func position(_ text: String) throws -> Position {
        guard let number = UInt64(text) else {
            throw ValidationError(text, mustBe: "a position: a whole number")
        }
        return Position(number)
    }
}

extension ValidationError {
    /// Creates an error that quotes what the user typed, without control characters, and names the expected form.
    package init(_ text: some StringProtocol, mustBe form: String) {
        self.init("'\(Printable.text(String(text)))' must be \(form)")
    }
}
