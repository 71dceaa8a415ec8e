import Foundation
import Raft
import RaftTransport
import Testing

@testable import Node
@testable import Replica

/// Which peers a node dials and accepts while the membership changes.
@Suite struct PeerDirectoryTests {
    private static let here = Incarnation(rawValue: 7)

    private func withDirectory(
        knowing settings: [NodeID] = ["n1", "n2", "n3"],
        _ body: (PeerDirectory) throws -> Void
    ) throws {
        let path = NSTemporaryDirectory() + "estoque-peers-" + UUID().uuidString
        try FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true
        )
        defer { try? FileManager.default.removeItem(atPath: path) }
        try body(
            PeerDirectory(
                directory: DataDirectory(path: path),
                node: "n2",
                settings: settings.map { ($0, PeerAddress(host: "\($0)", port: 1)) }
            )
        )
    }

    private func members(
        _ voters: [NodeID],
        outgoing: [NodeID] = [],
        retired: [NodeID] = []
    ) throws -> Configuration {
        try #require(
            Configuration(
                voters: voters,
                outgoing: outgoing,
                retired: retired,
                addresses: Set(voters + outgoing).compactMap {
                    MemberAddress(id: $0, text: "\($0):2")
                }
            )
        )
    }

    private func lets(in peer: NodeID, _ directory: PeerDirectory) -> Bool {
        directory.authorize(peer, incarnation: Self.here, returnAddress: nil) == .welcome
    }

    @Test func `a removed node may still connect until its removal is committed`() throws {
        try withDirectory { directory in
            let joint = try members(["n1", "n2"], outgoing: ["n1", "n2", "n3"])
            let left = try members(["n1", "n2"], retired: ["n3"])
            directory.update(left, committed: joint, leader: "n1")
            #expect(directory.peers.keys.sorted() == ["n1", "n3"])
            #expect(lets(in: "n3", directory))
            directory.update(left, committed: left, leader: "n1")
            #expect(directory.peers.keys.sorted() == ["n1"])
            let verdict = directory.authorize(
                "n3",
                incarnation: Self.here,
                returnAddress: PeerAddress(host: "n3", port: 3)
            )
            guard case .retired = verdict else {
                Issue.record("\(verdict)")
                return
            }
            #expect(directory.peers.keys.sorted() == ["n1"])
        }
    }

    @Test(arguments: [["n1", "n2", "n3"], ["n2", "n3"]] as [[NodeID]])
    func `a leader that removes itself may still connect until another node leads`(
        settings: [NodeID]
    ) throws {
        try withDirectory(knowing: settings) { directory in
            let joint = try members(["n2", "n3"], outgoing: ["n1", "n2", "n3"])
            let left = try members(["n2", "n3"], retired: ["n1"])
            directory.update(joint, committed: joint, leader: "n1")
            let address = try #require(directory.peers["n1"])
            directory.update(left, committed: joint, leader: "n1")
            directory.update(left, committed: left, leader: "n1")
            #expect(directory.peers["n1"] == address)
            #expect(lets(in: "n1", directory))
            directory.update(left, committed: left, leader: "n3")
            #expect(directory.peers.keys.sorted() == ["n3"])
            #expect(!lets(in: "n1", directory))
        }
    }

    @Test func `a non-member is dialled at its return address, and a new member at its logged one`()
        throws
    {
        try withDirectory(knowing: ["n1"]) { directory in
            #expect(directory.peers == ["n1": PeerAddress(host: "n1", port: 1)])
            let four = try members(["n1", "n2", "n4"])
            directory.update(four, committed: four, leader: nil)
            _ = directory.authorize(
                "n5",
                incarnation: Self.here,
                returnAddress: PeerAddress(host: "n5", port: 5)
            )
            #expect(
                directory.peers == [
                    "n1": PeerAddress(host: "n1", port: 1), "n4": PeerAddress(host: "n4", port: 2),
                    "n5": PeerAddress(host: "n5", port: 5),
                ]
            )
        }
    }

    /// A node that is catching up may know only a long-outdated membership.
    @Test func `a node named in the settings may connect and is dialled, even if it is no member`()
        throws
    {
        try withDirectory(knowing: ["n3", "n4", "n5"]) { directory in
            let founders = try members(["n1", "n2", "n3"])
            directory.update(founders, committed: founders, leader: nil)
            #expect(directory.peers["n5"] == nil)
            let verdict = directory.authorize(
                "n5",
                incarnation: Self.here,
                returnAddress: PeerAddress(host: "n5", port: 5)
            )
            #expect(verdict == .welcome)
            // The address from the settings wins over the node's return address.
            #expect(directory.peers["n5"] == PeerAddress(host: "n5", port: 1))
        }
    }

    @Test func `a peer that connects with a different data directory than before is refused`()
        throws
    {
        try withDirectory { directory in
            #expect(lets(in: "n1", directory))
            let wiped = directory.authorize(
                "n1",
                incarnation: Incarnation(rawValue: 8),
                returnAddress: nil
            )
            guard case .refused(let text) = wiped else {
                Issue.record("\(wiped)")
                return
            }
            #expect(text.contains("must join under a new name"))
            #expect(lets(in: "n1", directory))
        }
    }
}
