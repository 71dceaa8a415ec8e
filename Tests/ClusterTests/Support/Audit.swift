import Foundation
import Histories
import Ledger
import LedgerAPI
import LedgerClient
import TestSupport
import Testing

/// Checks a test's client history: it resends every request, reads all stock, and then runs the history checker.
struct Audit {
    /// The client number under which the audit's own calls are recorded.
    private static let auditor = 200
    /// The maximum number of reservations that the audit reads back.
    private static let reservationsMax = 200

    let cluster: Cluster
    /// The cluster's members, all of which must be running.
    let nodes: [Cluster.Node]
    let journal: Journal

    /// Runs the whole audit on the cluster's original nodes, except `absent`.
    ///
    /// It checks that no acknowledged write is lost, changed or applied twice, that nothing is oversold, that one order
    /// of events explains every answer and read, that no read was staler than it claimed, and that all nodes have the
    /// same state.
    static func check(
        _ journal: Journal,
        on cluster: Cluster,
        without absent: Cluster.Node? = nil
    ) async throws {
        try await check(journal, on: cluster, members: cluster.nodes.filter { $0 != absent })
    }

    /// Runs the whole audit on the given members, for a cluster whose membership has changed.
    static func check(
        _ journal: Journal,
        on cluster: Cluster,
        members nodes: [Cluster.Node]
    ) async throws {
        let audit = Audit(cluster: cluster, nodes: nodes, journal: journal)
        for node in nodes { try await cluster.waitUntilCaughtUp(node) }
        try await audit.resendAll()
        try await audit.readEverything()
        try await audit.checkDigests()
        audit.judge()
    }

    /// Resends every request with its original id, the unanswered ones first.
    ///
    /// An answered request must get the same answer again, as a replay.
    private func resendAll() async throws {
        let (unknown, answered) = requests()
        print("\(unknown.count + answered.count) requests, \(unknown.count) without an answer")
        try await resend(unknown)
        try await resend(answered)
    }

    /// Returns each request that may have reached the log, split into those without an answer and those with one.
    private func requests() -> (unknown: [Request], answered: [Request]) {
        var requests: [RequestID: Request] = [:]
        var order: [RequestID] = []
        var answered: Set<RequestID> = []
        for call in journal.history.calls {
            guard case .command(let request) = call.operation, call.outcome != .notApplied
            else { continue }
            if requests.updateValue(request, forKey: request.id) == nil { order.append(request.id) }
            if case .answered = call.outcome { answered.insert(request.id) }
        }
        let all = order.compactMap { requests[$0] }
        return (
            all.filter { !answered.contains($0.id) }, all.filter { answered.contains($0.id) }
        )
    }

    /// Resends requests until all are answered, in batches that go to the nodes in turn.
    private func resend(_ requests: [Request]) async throws {
        var open = requests
        var turn = 0
        try await eventually("all requests are answered", within: .seconds(60)) {
            var left: [Request] = []
            for start in stride(from: 0, to: open.count, by: 256) {
                turn += 1
                let chunk = Array(open[start..<min(start + 256, open.count)])
                left += try await resend(chunk, at: nodes[turn % nodes.count])
            }
            open = left
            return open.isEmpty
        }
    }

    /// Resends requests to one node, and returns those that it did not answer.
    private func resend(_ chunk: [Request], at node: Cluster.Node) async throws -> [Request] {
        let client = try cluster.client(of: node)
        let calls = chunk.map { journal.invoke(Self.auditor, .command($0)) }
        var outcomes = chunk.map { _ in CallOutcome.unknown }
        do throws(EstoqueError) {
            outcomes = try await client.batch(chunk).map(CallOutcome.init)
        } catch {
            outcomes = chunk.map { _ in CallOutcome(error) }
        }
        var open: [Request] = []
        for (index, outcome) in outcomes.enumerated() {
            journal.complete(calls[index], outcome)
            if case .answered = outcome { continue }
            open.append(chunk[index])
        }
        return open
    }

    /// Reads every level on every node, and many reservations, linearizably, to show that acknowledged writes are
    /// there.
    private func readEverything() async throws {
        for node in nodes {
            for location in Assortment.locations {
                for (index, sku) in Assortment.skus.enumerated() {
                    try await read(
                        .level(sku, location),
                        at: node,
                        speaksHTTP: index.isMultiple(of: 2)
                    )
                }
            }
        }
        for (index, id) in journal.reservations.suffix(Self.reservationsMax).enumerated() {
            try await read(.reservation(id), at: nodes[index % nodes.count], speaksHTTP: false)
        }
    }

    private func read(
        _ subject: ReadSubject,
        at node: Cluster.Node,
        speaksHTTP: Bool
    ) async throws {
        try await eventually("\(node.name) answers a linearizable read", within: .seconds(30)) {
            await Reader.read(
                subject,
                .linearizable,
                at: node,
                of: cluster,
                speaksHTTP: speaksHTTP,
                by: Self.auditor,
                into: journal
            ) != nil
        }
    }

    /// Checks that all nodes have the same digest at one position.
    private func checkDigests() async throws {
        let first = try await cluster.digest(nodes[0])
        for node in nodes {
            let digest = try await cluster.digest(node, at: first.position)
            #expect(digest == first, "\(node.name) has a different digest")
        }
    }

    private func judge() {
        var options = HistoryOptions()
        // All nodes use this machine's clock, which may be adjusted during a test, but hardly by ten seconds.
        let latest = Date().timeIntervalSince1970 + 10
        options.latestLogTime = LogTime(microseconds: UInt64(latest * 1_000_000))
        let history = journal.history
        let began = ContinuousClock.now
        for fault in history.check(options) { Issue.record("\(fault)") }
        print("\(history.calls.count) calls judged in \(ContinuousClock.now - began)")
        expectVariety(history)
    }

    /// Checks that the history has successful writes and reads at several consistency levels, or it would prove little.
    private func expectVariety(_ history: HistoryRecorder) {
        var refused = 0
        var done = 0
        var reads: [String: Int] = [:]
        for call in history.calls {
            switch (call.operation, call.outcome) {
            case (.command, .answered(let answer)):
                if case .refused = answer.outcome { refused += 1 } else { done += 1 }
            case (.read(_, let promise), .read): reads[promise.name, default: 0] += 1
            default: break
            }
        }
        print("\(done) done, \(refused) refused, reads: \(reads.sorted { $0.key < $1.key })")
        #expect(done > Assortment.skus.count)
        for name in ["stale", "session", "linearizable"] {
            #expect(reads[name, default: 0] > 0, "no \(name) read was answered")
        }
    }
}

extension CallOutcome {
    fileprivate init(_ result: Result<Answer, EstoqueError>) {
        switch result {
        case .success(let answer): self = .answered(answer)
        case .failure(let error): self.init(error)
        }
    }
}

extension ReadPromise {
    fileprivate var name: String {
        switch self {
        case .stale: "stale"
        case .bounded: "bounded"
        case .session: "session"
        case .linearizable: "linearizable"
        }
    }
}
