import Foundation
import Testing

/// The rules of docs/architecture.md that the compiler doesn't check.
@Suite struct ArchitectureTests {
    private static let sources = URL(filePath: #filePath).deletingLastPathComponent().appending(
        path: "../../Sources"
    )
    private static let pureModules = [
        "Support/Bytes", "Replication/Raft", "Replication/Replica", "Ledger/Ledger",
        "Ledger/LedgerMachine", "Ledger/Reordering", "Store/AgentCore", "Support/Barcodes",
        "Connect/ShopCore", "Ledger/Counting",
    ]

    /// Returns what matches an extended regular expression in the Swift files of a folder.
    private func grep(_ options: String, _ pattern: String, in folder: String) throws -> [String] {
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(filePath: "/usr/bin/env")
        process.arguments = [
            "grep", "-rE", "--include=*.swift", options, pattern,
            Self.sources.appending(path: folder).path,
        ]
        process.standardOutput = output
        try process.run()
        let text = String(
            decoding: output.fileHandleForReading.readDataToEndOfFile(),
            as: UTF8.self
        )
        process.waitUntilExit()
        // Status 1 means no match, and 2 a missing folder or a wrong pattern.
        try #require(process.terminationStatus < 2)
        return text.split(separator: "\n").map(String.init)
    }

    private func imports(in folder: String) throws -> Set<String> {
        let lines = try grep("-ho", #"^[@_a-z ]*import \w+"#, in: folder)
        return Set(lines.compactMap { $0.split(separator: " ").last.map(String.init) })
    }

    private func modules(in folder: String) throws -> Set<String> {
        Set(
            try FileManager.default.contentsOfDirectory(
                atPath: Self.sources.appending(path: folder).path
            )
        )
    }

    @Test(arguments: pureModules)
    func `a pure module imports only pure modules`(module: String) throws {
        let allowed = Self.pureModules.map { URL(filePath: $0).lastPathComponent } + ["DequeModule"]
        #expect(try imports(in: module).subtracting(allowed).isEmpty)
    }

    @Test func `the import scanner finds the imports of a module that is not pure`() throws {
        #expect(try imports(in: "Node/Node").isSuperset(of: ["NIOCore", "Replica"]))
    }

    /// These features need no import, so checking a module's imports would miss them.
    @Test(arguments: pureModules)
    func `a pure module uses no clock, task, output or unseeded randomness`(module: String) throws {
        let forbidden = [
            "ContinuousClock", "SuspendingClock", #"\bTask ?[{.(]"#, #"\bprint\("#,
            "SystemRandomNumberGenerator",
            #"\.(random|randomElement|shuffled?)\("#, #"nonisolated\(unsafe\)"#, #"\.hashValue"#,
            #"\bHasher\(\)"#,
        ]
        let found = try grep("-n", "^[^/\"]*(\(forbidden.joined(separator: "|")))", in: module)
        #expect(found.filter { !$0.contains("using:") } == [])
    }

    @Test(arguments: ["Support", "Network", "Replication"])
    func `Support, Network and Replication import no module of the higher layers`(
        folder: String
    ) throws {
        let higher = try ["Ledger", "API", "Node", "Store", "Program"].flatMap(modules)
        #expect(try imports(in: folder).intersection(higher).isEmpty)
    }

    @Test(arguments: [
        "Support", "Network", "Replication", "Ledger", "API", "Node", "Store", "Program",
    ])
    func `no module of estoque imports the laboratory or the connector`(folder: String) throws {
        let others = try ["Laboratory", "Connect"].flatMap(modules)
        #expect(try imports(in: folder).intersection(others).isEmpty)
    }
}
