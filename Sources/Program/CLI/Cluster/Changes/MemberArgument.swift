import ArgumentParser
import CLIArguments
import LedgerClient
import Raft

/// A command-line argument with a node's name and peer address, such as `n4=10.0.0.4:7001`.
struct MemberArgument: Equatable, Sendable {
    var node: String
    /// The peer address, or nil if only a name was given.
    var address: String?

    /// Parses `ID=HOST:PORT`, or `ID` alone.
    init(_ text: String) throws {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        node = try Self.name(String(parts.first ?? ""))
        guard parts.count == 2 else { return }
        guard let address = NodeAddress(String(parts[1])) else {
            throw ValidationError(parts[1], mustBe: "HOST:PORT, such as 10.0.0.4:7001")
        }
        self.address = "\(address)"
    }

    /// Parses `ID=HOST:PORT`, and throws if the address is missing.
    static func withAddress(_ text: String) throws -> MemberArgument {
        let member = try MemberArgument(text)
        guard member.address != nil else {
            throw ValidationError(
                text,
                mustBe:
                    "ID=HOST:PORT, such as n4=10.0.0.4:7001: the address where the other nodes reach it"
            )
        }
        return member
    }

    /// Returns `text` if it is a valid node name, and throws otherwise.
    static func name(_ text: String) throws -> String {
        guard let id = NodeID(text) else {
            throw ValidationError(
                text,
                mustBe: "a node's name: 1 to 64 printable ASCII characters without spaces"
            )
        }
        return id.name
    }
}
