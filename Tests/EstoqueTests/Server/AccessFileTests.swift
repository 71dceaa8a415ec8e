import Foundation
import Ledger
import TestSupport
import Testing

@testable import Server

/// What an agent keeps of who may do what at its store.
@Suite struct AccessFileTests {
    private static let store = LocationID(unchecked: "faro")
    private static let grants = [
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

    @Test func `what was kept is there again, for the agent's own user alone`() throws {
        let folder = try TemporaryDirectory()
        let file = AccessFile(in: folder.path, of: Self.store)
        #expect(try file.read() == nil)
        try file.write([])
        #expect(try file.read() == [])
        try file.write(Self.grants)
        #expect(try file.read() == Self.grants)
        let attributes = try FileManager.default.attributesOfItem(atPath: file.path)
        #expect(attributes[.posixPermissions] as? Int == 0o600)
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["access.json"])
    }

    @Test(arguments: [
        ("", "is damaged"), ("{\"version\":1,\"grants\":[", "is damaged"),
        ("{\"version\":1}", "is damaged"),
        ("{\"version\":2,\"people\":{}}", "has version 2, and only 1 is known here"),
        ("{\"version\":1,\"location\":\"lagos\",\"grants\":[]}", "is of another store, lagos"),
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
    func `one that can't be used says why, and is written anew`(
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
