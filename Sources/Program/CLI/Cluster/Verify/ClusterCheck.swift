import CLIArguments
import CLIOutput
import JSON
import LedgerAPI
import LedgerClient
import ProcessSupport

/// Asks every node to verify its ledger's invariants, and then compares the nodes' digests.
struct ClusterCheck {
    let nodes: [NodeAddress]
    let certificates: ClientCertificates?
    let token: BearerToken?
    /// The time after which an unresponsive node is skipped.
    ///
    /// The verification itself has no time limit.
    let timeout: Duration

    /// Verifies one node at a time, so that the other nodes keep serving at full speed.
    func run(
        onProgress: @escaping @Sendable (NodeAddress, ProtoVerifyProgress) -> Void
    ) async -> ClusterCheckResult {
        var result = ClusterCheckResult(nodes: nodes)
        let probe = ClusterProbe(nodes, certificates: certificates, token: token)
        var options = ClientOptions()
        options.certificates = certificates
        options.token = token
        let client = EstoqueClient(
            nodes: nodes,
            actor: CommandLineActor.fallback,
            options: options
        )
        for (index, node) in nodes.enumerated() {
            do {
                result.reports[index] = try await probe.attend(index, timeout: timeout) {
                    try await client.verify(at: node) { onProgress(node, $0) }
                }
            } catch {
                result.errors[index] = Self.reason(error)
                if !CommandFailure.isUnavailability(error) { result.hasLastingFailure = true }
            }
        }
        await client.close()
        await compareDigests(&result, probe)
        await probe.close()
        return result
    }

    private func compareDigests(
        _ result: inout ClusterCheckResult,
        _ probe: ClusterProbe
    ) async {
        let reports = result.reports
        let answering = nodes.indices.filter { reports[$0] != nil }
        guard let first = answering.first else { return }
        do {
            let comparison = try await DigestComparison.take(
                probe,
                startingWith: first,
                among: answering,
                within: ClusterProbe.digestTimeout,
                timeout: timeout
            )
            result.digestPosition = comparison.position
            result.digests = comparison.digests
            result.problems += comparison.problems
            if comparison.hasLastingFailure { result.hasLastingFailure = true }
        } catch {
            if !CommandFailure.isUnavailability(error) { result.hasLastingFailure = true }
            result.problems.append(
                "\(nodes[first]) returned no digest to compare with: \(Self.reason(error))"
            )
        }
    }

    private static func reason(_ error: any Error) -> String {
        guard let error = error as? EstoqueError else { return "\(error)" }
        return "\(error.reason): \(error.explanation)"
    }
}

/// The findings of `estoque cluster verify` for all nodes.
struct ClusterCheckResult {
    let nodes: [NodeAddress]
    /// Each node's verification report, in the order of `nodes`; nil for a node that did not return one.
    var reports: [ProtoVerifyReport?]
    /// For each node without a report, the reason why it has none.
    var errors: [String?]
    var digestPosition: UInt64?
    /// Each node's digest at `digestPosition`, in the order of `nodes`.
    var digests: [String?]
    /// Messages about digests that differ or could not be fetched.
    var problems: [String] = []
    /// Whether a node refused or failed, as opposed to being unreachable or without a leader.
    var hasLastingFailure = false

    init(nodes: [NodeAddress]) {
        self.nodes = nodes
        reports = Array(repeating: nil, count: nodes.count)
        errors = Array(repeating: nil, count: nodes.count)
        digests = Array(repeating: nil, count: nodes.count)
    }

    private var violationCount: UInt64 {
        reports.reduce(0) { $0 + ($1?.violationCount ?? 0) }
    }

    /// The error with which the command exits, or nil if every check passed.
    var failure: CommandFailure? {
        guard violationCount == 0, !digestsDiffer else {
            return CommandFailure("verification failed: the ledger has the problems listed above")
        }
        let missing = nodes.indices.filter { reports[$0] == nil }
        let reasons = missing.map { "\(nodes[$0]): \(errors[$0] ?? "no report")" } + problems
        guard !reasons.isEmpty else { return nil }
        return CommandFailure(
            (hasLastingFailure ? "failed: " : "unavailable: ") + reasons.joined(separator: "; "),
            isUnavailable: !hasLastingFailure
        )
    }

    private var digestsDiffer: Bool { Set(digests.compactMap { $0 }).count > 1 }

    var json: JSONValue {
        [
            "nodes": .array(
                nodes.indices.map { index in
                    let report = reports[index]
                    return [
                        "node": .string("\(nodes[index])"),
                        "position": .number(report?.position),
                        "violations": .array((report?.violations ?? []).map(\.json)),
                        "violationCount": .number(report?.violationCount),
                        "items": .number(report?.items),
                        "locations": .number(report?.locations),
                        "levels": .number(report?.levels),
                        "offers": .number(report?.offers),
                        "reservations": .number(report?.reservations),
                        "transfers": .number(report?.transfers),
                        "journalRows": .number(report?.journalRows),
                        "unchecked": .array((report?.unchecked ?? []).map(JSONValue.string)),
                        "digest": .text(digests[index]),
                        "error": .text(errors[index]),
                    ]
                }
            ),
            "digestPosition": .number(digestPosition),
            "complaints": .array(problems.map(JSONValue.string)),
            "isWell": .bool(failure == nil),
        ]
    }

    var tables: [Table] {
        let table = Table(
            of: Array(nodes.indices),
            .left("NODE") { "\(nodes[$0])" },
            .right("POSITION") { Table.Cell(count: reports[$0]?.position) },
            .right("JOURNAL") { Table.Cell(count: reports[$0]?.journalRows) },
            .right("LEVELS") { Table.Cell(count: reports[$0]?.levels) },
            .right("RESERVATIONS") { Table.Cell(count: reports[$0]?.reservations) },
            .right("WRONG") { index in
                let count = reports[index]?.violationCount
                return Table.Cell(count.map { "\($0)" } ?? "no answer", count == 0 ? .good : .bad)
            },
            .left("DIGEST") { index in
                let digest = digests[index].map { String($0.prefix(16)) }
                return Table.Cell(digest ?? "-", digestsDiffer ? .bad : .plain)
            }
        )
        return violationCount > 0 ? [table, violationTable] : [table]
    }

    private var violationTable: Table {
        let rows = zip(nodes, reports).flatMap { node, report in
            (report?.violations ?? []).map { (node: node, violation: $0) }
        }
        return Table(
            of: rows,
            .left("NODE") { "\($0.node)" },
            .right("INVARIANT") { Table.Cell("\($0.violation.invariant)", .bad) },
            .left("WHAT") { Table.Cell($0.violation.detail) }
        )
    }

    var notes: [String] {
        var notes = problems
        for (index, node) in nodes.enumerated() {
            if let errors = errors[index] { notes.append("\(node): \(errors)") }
        }
        if violationCount == 0, problems.isEmpty, let digestPosition {
            let who = reports.contains { $0 == nil } ? "the nodes that answered" : "all nodes"
            notes.append(
                "All invariants hold, and \(who) have the same state at position \(digestPosition)."
            )
        }
        let unchecked = Set(reports.flatMap { $0?.unchecked ?? [] })
        notes += unchecked.sorted().map { "Not checked: \($0)." }
        return notes
    }
}

extension ProtoViolation {
    fileprivate var json: JSONValue {
        [
            "invariant": .integer(Int64(invariant)),
            "detail": .string(detail),
        ]
    }
}
