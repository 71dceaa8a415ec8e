import CLIOutput
import JSON
import LedgerAPI
import LedgerClient
import ProcessSupport

/// A membership change or leadership transfer that an admin has requested.
enum AdminTask: Equatable, Sendable {
    case change(MemberChange)
    /// Transfers leadership to the given voter or, if nil, to the most up-to-date voter.
    case transfer(to: String?)

    /// The name of the subcommand that runs this task.
    var verb: String {
        switch self {
        case .change(.add): "add"
        case .change(.remove): "remove"
        case .change(.replace): "replace"
        case .change(.promote): "promote"
        case .change(.demote): "demote"
        case .transfer: "transfer-leader"
        }
    }

    /// The node that the task adds, removes, promotes, demotes or makes the leader.
    var node: String? {
        switch self {
        case .change(.add(let node, _, _)), .change(.remove(let node)),
            .change(.promote(let node)), .change(.demote(let node)):
            node
        case .change(.replace(_, let new, _)): new
        case .transfer(let target): target
        }
    }

    /// The voter that is being replaced, or nil if the task is not a replacement.
    var replaced: String? {
        guard case .change(.replace(let old, _, _)) = self else { return nil }
        return old
    }
}

/// The outcome of an `AdminTask`.
struct AdminResult: Equatable, Sendable {
    enum Outcome: String, Sendable {
        case done
        /// The leader accepted the change, and the command did not wait for it to finish (`--no-wait`).
        case accepted
        /// The leader gave up: the new voter did not catch up, or the new leader did not take over.
        case givenUp = "given_up"
        case undone
        case refused
        case unknown
        case timedOut = "timed_out"
        case unavailable
    }

    var task: AdminTask
    var outcome: Outcome
    /// The error's reason code, or the reason why the leader gave up.
    var reason: String?
    /// A sentence that describes the outcome to the user.
    var message: String
    /// The position of the change's first entry in the leader's log.
    var accepted: UInt64?
    /// The cluster's status at the end of the task, from the leader if there was one.
    var report: NodeReport?
    var elapsed: Duration

    /// The error with which the command exits, or nil if the task succeeded.
    var failure: CommandFailure? {
        switch outcome {
        case .done, .accepted: nil
        case .givenUp: CommandFailure("gave up: \(message)")
        case .undone: CommandFailure("not done: \(message)")
        case .refused: CommandFailure("refused: \(reason ?? ""): \(message)")
        case .unknown, .unavailable:
            CommandFailure("unavailable: \(reason ?? ""): \(message)", isUnavailable: true)
        case .timedOut: CommandFailure("timed out: \(message)", isUnavailable: true)
        }
    }

    var warnings: [String] {
        guard outcome == .done, case .change = task, let report else { return [] }
        return ClusterView.warnings(voters: report.voters.count)
    }

    var json: JSONValue {
        [
            "change": .string(task.verb),
            "node": .text(task.node),
            "replaced": .text(task.replaced),
            "outcome": .string(outcome.rawValue),
            "reason": .text(reason),
            "message": .string(message),
            "acceptedPosition": .number(accepted),
            "configurationPosition": .number(report?.configurationPosition),
            "voters": report.map { .array($0.voters.map(JSONValue.string)) } ?? .null,
            "learners": report.map { .array($0.learners.map(JSONValue.string)) } ?? .null,
            "joint": report.map { .bool($0.joint) } ?? .null,
            "leader": .text(report?.leader),
            "term": .number(report?.term),
            "elapsedMs": .integer(elapsed.milliseconds),
            "warnings": .array(warnings.map(JSONValue.string)),
        ]
    }

    /// Prints the result on standard output, and then throws if the task failed.
    func finish(as output: OutputFormat) throws {
        if output == .json {
            Terminal.out(json.rendered)
        } else if failure == nil {
            let tables =
                outcome == .done ? report.map { [ClusterView(ClusterReports($0)).table] } ?? [] : []
            Report(json: json, tables: tables, notes: [message] + warnings).print(as: output)
        }
        if let failure { throw failure }
    }
}

extension ClusterReports {
    /// Wraps a single node's report, treating it as the leader's.
    init(_ report: NodeReport) { self.init(queried: [], leader: report) }
}
