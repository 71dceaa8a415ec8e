import Foundation
import Testing

/// The rules of docs/architecture.md that the compiler doesn't check.
@Suite struct ArchitectureTests {
    private static let sources = URL(filePath: #filePath).deletingLastPathComponent().appending(
        path: "../../Sources"
    )
    private static let pureModules = [
        "Support/Bytes", "Replication/Raft", "Replication/Replica", "Ledger/Ledger",
        "Ledger/LedgerMachine", "Store/AgentCore",
    ]

    /// The lines of code in a folder, without comments and strings, each with the name of its file.
    private func code(in folder: String) throws -> [(file: String, line: String)] {
        let root = Self.sources.appending(path: folder)
        let files = try FileManager.default.subpathsOfDirectory(atPath: root.path).filter {
            $0.hasSuffix(".swift")
        }
        try #require(!files.isEmpty)
        return try files.flatMap { file in
            try String(contentsOf: root.appending(path: file), encoding: .utf8).split(
                separator: "\n"
            ).map { line in
                (file, String(line.prefix { $0 != "\"" }).components(separatedBy: "//")[0])
            }
        }
    }

    private func imports(in folder: String) throws -> Set<String> {
        let words = try code(in: folder).map { $0.line.split(separator: " ") }
        return Set(words.filter { $0.dropLast().last == "import" }.map { String($0[$0.count - 1]) })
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

    /// These need no import, so the test above would miss them.
    @Test(arguments: pureModules)
    func `a pure module uses no clock, task, output or unseeded randomness`(module: String) throws {
        let forbidden = [
            "ContinuousClock", "SuspendingClock", "Task {", "Task.", "await ", " print(",
            "SystemRandomNumberGenerator",
            ".randomElement()", ".shuffled()", ".shuffle()", "nonisolated(unsafe)", ".hashValue",
            "Hasher()",
        ]
        let found = try code(in: module).filter { _, line in
            forbidden.contains(where: line.contains)
                || (line.contains(".random(") && !line.contains("using:"))
        }
        #expect(found.map { "\($0.file): \($0.line)" } == [])
    }

    @Test(arguments: ["Support", "Network", "Replication"])
    func `the lower folders know nothing of the ledger`(folder: String) throws {
        let higher = try ["Ledger", "API", "Node", "Store", "Program"].flatMap(modules)
        #expect(try imports(in: folder).intersection(higher).isEmpty)
    }

    @Test(arguments: [
        "Support", "Network", "Replication", "Ledger", "API", "Node", "Store", "Program",
    ])
    func `the product imports nothing of the laboratory`(folder: String) throws {
        #expect(try imports(in: folder).intersection(modules(in: "Laboratory")).isEmpty)
    }
}
