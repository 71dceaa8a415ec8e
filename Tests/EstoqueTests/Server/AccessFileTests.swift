import Foundation
import Ledger
import LedgerClient
import TestSupport
import Testing

@testable import Server

/// Tests of the agent's on-disk cache of access grants.
@Suite struct AccessFileTests {
    private static let store = LocationID(unchecked: "faro")
    private static let list = [
        AccessGrant(
            name: Ledger.Actor(unchecked: "ana"),
            role: .store,
            locations: [store],
            tokens: [TokenDigest(words: (1, 2, 3, .max)), .start]
        ),
        AccessGrant(
            name: Ledger.Actor(unchecked: "anonymous"),
            role: .reader,
            locations: [],
            tokens: []
        ),
    ]
    private static let grants = StoreGrants(grants: list, areEnforced: true)

    @Test func `saved grants are read back, from a file that only the agent's user can read`()
        throws
    {
        let folder = try TemporaryDirectory()
        let file = AccessFile(in: folder.path, of: Self.store)
        #expect(try file.read() == nil)
        for areEnforced in [true, false] {
            let empty = StoreGrants(grants: [], areEnforced: areEnforced)
            try file.write(empty)
            #expect(try file.read() == empty)
        }
        try file.write(Self.grants)
        #expect(try file.read() == Self.grants)
        let attributes = try FileManager.default.attributesOfItem(atPath: file.path)
        #expect(attributes[.posixPermissions] as? Int == 0o600)
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["access.json"])
    }

    @Test(arguments: [
        ("", "is damaged"), ("{\"version\":1,\"grants\":[", "is damaged"),
        ("{\"version\":1}", "is damaged"),
        ("{\"version\":2,\"people\":{}}", "has version 2, but this program reads only version 1"),
        ("{\"version\":1,\"location\":\"lagos\",\"grants\":[]}", "belongs to another store, lagos"),
        (
            "{\"version\":1,\"location\":\"faro\",\"grants\":["
                + "{\"name\":\"ana\",\"role\":\"king\",\"tokens\":[]}]}",
            "is damaged"
        ),
        (
            "{\"version\":1,\"location\":\"faro\",\"grants\":["
                + "{\"name\":\"ana\",\"role\":\"store\",\"tokens\":[\"AAAA\"]}]}",
            "is damaged"
        ),
    ])
    func `an unusable access file gives the reason, and can be overwritten`(
        text: String,
        why: String
    ) throws {
        let folder = try TemporaryDirectory()
        let file = AccessFile(in: folder.path, of: Self.store)
        try Data(text.utf8).write(to: URL(filePath: file.path))
        let problem = #expect(throws: AccessFile.Unusable.self) { _ = try file.read() }
        #expect(problem?.description == "\(file.path) \(why)")
        try file.write(Self.grants)
        #expect(try file.read() == Self.grants)
    }
}
