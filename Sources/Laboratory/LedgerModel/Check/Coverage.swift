package import Ledger

/// Counts how often each command, fact, refusal, conflict, step of an order, change of money and fault occurred, to show what a run has not tested.
package struct Coverage: Hashable, Sendable {
    package enum Topic: String, CaseIterable, Sendable {
        case accepted, refused, facts, refusals, conflicts, steps, edits, money, faults
    }

    /// A correction of a cost whose every part the model has checked.
    private static let tracedCorrection = "tracedCorrection"

    private var counts: [Topic: [String: Int]] = [:]

    package init() {}

    /// Says what should occur, so that it is listed even if it never does.
    package mutating func expect(_ events: [some Sendable], of topic: Topic) {
        for event in events { counts[topic, default: [:]]["\(event)", default: 0] += 0 }
    }

    /// Expects every command to be accepted and refused, and every fact, refusal, conflict and step to occur.
    package mutating func expectWholeLedger(except others: [Refusal.Reason] = []) {
        // These need 100,000 holds of one owner, a hold that is extended for a week, and a log of release 0.3.0.
        let exceptions = [.holdQuotaExceeded, .maxTTLReached, .measuredItem] + others
        let commands = CommandGenerator.weights.map(\.kind)
        expect(commands, of: .accepted)
        // Only a malformed request of these kinds is refused, and a node does that before the log.
        let unrefused: [JournalRow.Kind] = [
            .eraseRecipients, .setOrderPolicy, .setRetention, .setSettings,
        ]
        expect(commands.filter { !unrefused.contains($0) }, of: .refused)
        expect(CommandGenerator.factKinds, of: .facts)
        expect(Refusal.Reason.allCases.filter { !exceptions.contains($0) }, of: .refusals)
        expect(Conflict.Kind.allCases, of: .conflicts)
        expect((0...UInt8.max).compactMap(OrderAdjustment.Kind.init(rawValue:)), of: .money)
        expect(NaiveLedger.OrderEvent.allCases, of: .edits)
        expect([Self.tracedCorrection], of: .money)
        expectSteps()
    }

    package mutating func expectSteps() {
        expect((0...UInt8.max).compactMap(OrderRouting.Step.init(rawValue:)), of: .steps)
    }

    package mutating func count(_ event: some Sendable, of topic: Topic, times: Int = 1) {
        counts[topic, default: [:]]["\(event)", default: 0] += times
    }

    package mutating func count(_ answer: Answer, to command: Command) {
        guard !answer.replayed, answer.levelsToRecall.isEmpty else { return }
        count(command.kind, of: answer.outcome.isRefusal ? .refused : .accepted)
        if case .refused(let refusal) = answer.outcome {
            count(refusal.reason, of: .refusals)
        } else if case .submitFacts(let submission) = command {
            for case .known(let fact) in submission.facts.map(\.content) {
                count(fact.command.kind, of: .facts)
            }
        }
    }

    /// Counts the conflicts that the model's last entry has opened, and what it did to orders and to costs.
    package mutating func countLastEntry(of model: NaiveLedger) {
        for step in model.steps { count(step, of: .steps) }
        for event in model.events { count(event, of: .edits) }
        for kind in model.adjustments { count(kind, of: .money) }
        if model.tracedCorrections > 0 {
            count(Self.tracedCorrection, of: .money, times: model.tracedCorrections)
        }
        for conflict in model.conflicts.values where conflict.openedAt == model.position {
            count(conflict.kind, of: .conflicts)
        }
    }

    package mutating func add(_ other: Coverage) {
        counts.merge(other.counts) { $0.merging($1, uniquingKeysWith: +) }
    }

    /// The expected events that never occurred.
    package var missing: [String] {
        Topic.allCases.flatMap { topic in
            events(of: topic).filter { $0.value == 0 }.map { "\(topic): \($0.key)" }
        }
    }

    /// One line for each topic, with the count of each of its events.
    package var lines: [String] {
        Topic.allCases.filter { counts[$0] != nil }.map { topic in
            let list = events(of: topic).map { "\($0.key) \($0.value)" }.joined(separator: ", ")
            return topic.rawValue + repeatElement(" ", count: 11 - topic.rawValue.count) + list
        }
    }

    private func events(of topic: Topic) -> [(key: String, value: Int)] {
        (counts[topic] ?? [:]).sorted { $0.key < $1.key }
    }
}
