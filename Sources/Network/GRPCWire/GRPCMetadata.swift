import Base64Text
import NIOHPACK

/// The application-defined headers or trailers of a call, in wire order.
///
/// Names are lowercase. A name that ends in `-bin` carries bytes, and any other name carries printable ASCII text.
package struct GRPCMetadata: Hashable, Sendable, ExpressibleByDictionaryLiteral {
    /// The value of one entry.
    package enum Content: Hashable, Sendable {
        case text(String)
        case binary([UInt8])
    }

    /// One name with its value; a name may occur several times.
    package struct Entry: Hashable, Sendable {
        package var name: String
        package var value: Content
    }

    package private(set) var entries: [Entry] = []

    package init() {}

    /// Creates text entries in the order of the literal.
    package init(dictionaryLiteral elements: (String, String)...) {
        for (name, value) in elements { add(value, for: name) }
    }

    package var isEmpty: Bool { entries.isEmpty }

    /// The first text value for `name`.
    package subscript(name: String) -> String? {
        for entry in entries where entry.name == name {
            if case .text(let text) = entry.value { return text }
        }
        return nil
    }

    /// The first binary value for `name`, which ends in `-bin`.
    package func bytes(for name: String) -> [UInt8]? {
        for entry in entries where entry.name == name {
            if case .binary(let bytes) = entry.value { return bytes }
        }
        return nil
    }

    /// Returns this metadata with the entries of `others` appended.
    func followed(by others: GRPCMetadata) -> GRPCMetadata {
        var all = self
        all.entries += others.entries
        return all
    }

    /// Adds a text entry, replacing bytes outside printable ASCII with `?` because gRPC metadata can't carry them.
    package mutating func add(_ text: String, for name: String) {
        precondition(
            Self.isValid(name: name) && !name.hasSuffix("-bin"),
            "invalid name for text metadata"
        )
        let isPrintable = text.utf8.allSatisfy { $0 >= 0x20 && $0 <= 0x7E }
        let value =
            isPrintable
            ? text
            : String(
                decoding: text.utf8.map { $0 >= 0x20 && $0 <= 0x7E ? $0 : UInt8(ascii: "?") },
                as: UTF8.self
            )
        entries.append(Entry(name: name, value: .text(value)))
    }

    /// Adds bytes under a name that ends in `-bin`.
    package mutating func add(_ bytes: [UInt8], for name: String) {
        precondition(
            Self.isValid(name: name) && name.hasSuffix("-bin"),
            "invalid name for binary metadata"
        )
        entries.append(Entry(name: name, value: .binary(bytes)))
    }

    private static func isValid(name: String) -> Bool {
        guard !name.isEmpty, !isReserved(name) else { return false }
        return name.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
                UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "."):
                true
            default: false
            }
        }
    }

    private static func isReserved(_ name: String) -> Bool {
        name.hasPrefix(":") || name.hasPrefix("grpc-") || name == "content-type" || name == "te"
    }
}

extension GRPCMetadata {
    /// Extracts the application-defined entries of a received header block, skipping malformed values.
    init(received headers: HPACKHeaders) {
        for (name, value, _) in headers where !Self.isReserved(name) {
            guard name.hasSuffix("-bin") else {
                guard value.utf8.allSatisfy({ $0 >= 0x20 && $0 <= 0x7E }) else { continue }
                entries.append(Entry(name: name, value: .text(value)))
                continue
            }
            // Intermediaries may join values of one name with commas.
            for part in value.split(separator: ",", omittingEmptySubsequences: false) {
                if let bytes = Base64.decode(part) {
                    entries.append(Entry(name: name, value: .binary(bytes)))
                }
            }
        }
    }

    /// Appends all entries to a header block.
    func write(to headers: inout HPACKHeaders) {
        for entry in entries {
            switch entry.value {
            case .text(let text):
                headers.add(name: entry.name, value: text)
            case .binary(let bytes):
                headers.add(name: entry.name, value: Base64.encode(bytes), indexing: .nonIndexable)
            }
        }
    }
}
