import Foundation
import LedgerAPI
import TestSupport
import Testing

/// The JSON output and the exit status of an `estoque cluster` command.
struct AdminAnswer: Sendable {
    private struct Printed: Decodable {
        var outcome: String
        var reason: String?
        var message: String
        /// The voters, which a removed node omits because it can't know them.
        var voters: [String]?
        var learners: [String]?
        var leader: String?
    }

    private let printed: Printed
    let ending: ChildProcess.Ending

    init(_ output: String, _ ending: ChildProcess.Ending) throws {
        // The JSON is the first line; an error message may follow it.
        let line = try #require(output.split(separator: "\n").first, "nothing was printed")
        printed = try JSONDecoder().decode(Printed.self, from: Data(line.utf8))
        self.ending = ending
    }

    var outcome: String { printed.outcome }
    var reason: String? { printed.reason }
    var message: String { printed.message }
    var voters: [String] { printed.voters ?? [] }
    var learners: [String] { printed.learners ?? [] }
    var leader: String? { printed.leader }
}

extension Cluster {
    /// Runs `estoque cluster …` against the given nodes, or against all nodes.
    func administer(
        _ words: [String],
        asking nodes: [Node]? = nil
    ) async throws -> AdminAnswer {
        let addresses = (nodes ?? everyone).map { "\($0.rpc)" }.joined(separator: ",")
        let process = try ChildProcess(
            Estoque.path(),
            ["cluster"] + words
                + ["--node", addresses, "--timeout", "60s", "--output", "json"],
            output: directory.path("admin-\(UUID().uuidString)")
        )
        let ending = try await process.end(within: .seconds(90))
        return try AdminAnswer(process.output, ending)
    }

    /// Runs `estoque cluster …` and expects it to succeed.
    ///
    /// Prints how long it took, and the longest pause in writes.
    @discardableResult
    func administer(
        _ words: String...,
        asking nodes: [Node]? = nil,
        under journal: Journal,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> AdminAnswer {
        let start = ContinuousClock.now
        let answer = try await administer(words, asking: nodes)
        let end = ContinuousClock.now
        // Wait for an answer to a later request, so that a pause that is still going on is measured.
        try await journal.noteFirstAnswer(after: end, words.joined(separator: " "))
        print(
            "\(words.joined(separator: " ")): \(answer.outcome) in \(end - start), longest pause of "
                + "writes \(journal.longestPause(from: start, to: .now))"
        )
        #expect(answer.outcome == "done", "\(answer)", sourceLocation: sourceLocation)
        #expect(answer.ending == .exited(0), sourceLocation: sourceLocation)
        return answer
    }

    /// Returns the argument that names a joining node, such as `n4=HOST:PORT`.
    func member(_ node: Node) -> String { "\(node.name)=127.0.0.1:\(node.peerPort)" }

    /// Returns the cluster id, which a joining node needs.
    func id() async throws -> String { try await status(leader()).clusterID }

    /// Starts a node with `--join`, and waits until it answers.
    func startJoining(_ node: Node) async throws {
        try start(node, joining: try await id())
        try await eventually("\(node.name) waits to be added", within: .seconds(30)) {
            await statusIfUp(node)?.clusterID.isEmpty == false
        }
    }
}
