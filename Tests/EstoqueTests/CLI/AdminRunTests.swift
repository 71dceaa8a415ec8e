import Foundation
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Testing

@testable import CLI

/// Tests how `AdminRun` turns the cluster's status reports into the outcome of a command.
@Suite struct `Running a membership change` {
    private let before = NodeReport.leading(
        ["n1": .voter, "n2": .voter, "n3": .voter],
        configuration: 7
    )
    private let add = AdminTask.change(.add("n4", at: "h:4", asLearner: false))

    private func joining(_ round: UInt32 = 1) -> NodeReport {
        .leading(
            ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .learner],
            configuration: 10,
            joining: ProtoJoining(node: "n4", round: round, target: 99)
        )
    }

    private let joint = NodeReport.leading(
        ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .incoming],
        configuration: 20
    )

    private let grown = NodeReport.leading(
        ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .voter],
        configuration: 21
    )

    @Test
    func `a membership change expects the configuration seen before it, and is polled until done`()
        async
    {
        let admin = FakeAdmin([before, joining(), joining(2), joint, grown])
        let result = await admin.run(add)
        #expect(
            admin.received == [
                FakeAdmin.ReceivedChange(
                    change: .add("n4", at: "h:4", asLearner: false),
                    expecting: Position(7)
                )
            ]
        )
        #expect(result.outcome == .done)
        #expect(result.failure == nil)
        #expect(result.message == "n4 is a voter.")
        #expect(result.report == grown)
        #expect(result.warnings.count == 1, "four voters")
        let json = result.json.rendered
        #expect(json.hasPrefix(#"{"change":"add","node":"n4","replaced":null,"outcome":"done""#))
        #expect(json.contains(#""voters":["n1","n2","n3","n4"],"learners":[]"#))
    }

    @Test func `without a leader, a change expects the newest configuration of any current member`()
        async
    {
        let old = before.changed { $0.configurationPosition = 3 }
        let gone = before.changed { report in
            report.configurationPosition = 9
            report.removed = true
        }
        let admin = FakeAdmin([nil, grown], nodes: [old, before, gone])
        let result = await admin.run(add)
        #expect(admin.received.map(\.expecting) == [Position(7)])
        #expect(result.outcome == .done)
    }

    @Test func `with --no-wait, a change returns as soon as the leader accepts it`() async {
        let admin = FakeAdmin([before, joining()])
        let result = await admin.run(add, isWaiting: false)
        #expect(result.outcome == .accepted)
        #expect(result.failure == nil)
        #expect(result.accepted == 10)
    }

    @Test func `an uncommitted membership change does not count as done`() async {
        let uncommitted = grown.changed { $0.commitPosition = 20 }
        let result = await FakeAdmin([before, uncommitted]).run(add, limit: .milliseconds(300))
        #expect(result.outcome == .timedOut)
        #expect(result.failure?.isUnavailable == true)
    }

    @Test
    func `adding a node fails with a reason and advice when the leader gives up on the learner`()
        async
    {
        let givenUp = joining().changed { report in
            report.clearJoining()
            report.configurationPosition = 15
            report.givenUp = ProtoGivenUp(
                node: "n4",
                reason: .noProgress,
                configuration: 15
            )
            report.members[3].connection = "unreachable"
        }
        let result = await FakeAdmin([before, joining(), givenUp]).run(add)
        #expect(result.outcome == .givenUp)
        #expect(result.reason == "no_progress")
        let failure = result.failure
        #expect(failure?.isUnavailable == false)
        #expect(
            failure?.description.hasPrefix("gave up: n4 stays a learner: it did not respond")
                == true
        )
        #expect(failure?.description.contains("n4:1 (connection: unreachable)") == true)
        #expect(failure?.description.contains("estoque cluster promote n4") == true)
    }

    @Test
    func `the reason for giving up is unknown if the leader reports only an older change's reason`()
        async
    {
        let givenUp = joining().changed { report in
            report.clearJoining()
            report.configurationPosition = 15
            report.givenUp = ProtoGivenUp(node: "n4", reason: .tooSlow, configuration: 5)
        }
        let result = await FakeAdmin([before, givenUp]).run(add)
        #expect(result.outcome == .givenUp)
        #expect(result.reason == "unknown")
    }

    @Test func `a change that was lost with its leader is reported as undone`() async {
        let other = before.changed { report in
            report.nodeID = "n2"
            report.leaderID = "n2"
            report.term = 4
        }
        let result = await FakeAdmin([before, nil, other]).run(add)
        #expect(result.outcome == .undone)
        #expect(result.failure?.isUnavailable == false)
    }

    @Test(
        arguments: [
            (.remove("n3"), ["n1": .voter, "n2": .voter]),
            (.replace("n3", with: "n4", at: nil), ["n1": .voter, "n2": .voter, "n4": .voter]),
            (.demote("n3"), ["n1": .voter, "n2": .voter, "n3": .learner]),
            (
                .add("n4", at: "h:4", asLearner: true),
                ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .learner]
            ),
            (.promote("n3"), ["n1": .voter, "n2": .voter, "n3": .voter]),
        ] as [(MemberChange, KeyValuePairs<String, ProtoMember.Part>)]
    )
    func `each kind of membership change is done only when the members match its goal`(
        change: MemberChange,
        parts: KeyValuePairs<String, ProtoMember.Part>
    ) {
        let goal = ChangeGoal(change)
        let report = NodeReport.leading(parts, configuration: 12)
        #expect(goal.verdict(in: report, accepted: 10) == .done)
        #expect(goal.verdict(in: report, accepted: 101) == .inProgress(.begun(at: 101)))
        let none = NodeReport.leading(["n1": .voter, "n9": .voter], configuration: 12)
        if change != .remove("n3") {
            #expect(goal.verdict(in: none, accepted: 10) == .undone)
        }
    }

    @Test(arguments: [
        MemberChange.remove("n1"), .demote("n1"), .replace("n1", with: "n4", at: nil),
    ])
    func `a change that takes the leader's vote is not done until leadership has moved`(
        change: MemberChange
    ) {
        let goal = ChangeGoal(change)
        var parts: [ProtoMember] = NodeReport.leading(
            ["n2": .voter, "n3": .voter],
            by: "n2",
            configuration: 12
        ).members
        if case .demote = change { parts.append(ProtoMember("n1", .learner)) }
        if case .replace = change { parts.append(ProtoMember("n4", .voter)) }
        let leading = NodeReport.leading([:], by: "n1", configuration: 12)
            .changed { $0.members = parts }
        #expect(goal.verdict(in: leading, accepted: 10) == .inProgress(.handingOver(from: "n1")))
        let after = NodeReport.leading([:], by: "n2", configuration: 12).changed {
            $0.members = parts
        }
        #expect(goal.verdict(in: after, accepted: 10) == .done)
    }

    @Test func `a removed node's report confirms its own removal, but not that of another node`()
        async
    {
        let alone = before.changed { report in
            report.role = .learner
            report.removed = true
            report.clearLeaderID()
        }
        let result = await FakeAdmin([before, nil], nodes: [alone]).run(.change(.remove("n1")))
        #expect(result.outcome == .done)
        #expect(
            result.json.rendered.contains(#""voters":null"#),
            "a removed node's member list is outdated"
        )
        // A removed node can't report on other members.
        let other = await FakeAdmin([before, nil], nodes: [alone])
            .run(.change(.remove("n2")), limit: .milliseconds(300))
        #expect(other.outcome == .timedOut)
        #expect(other.message.contains("n1 was removed, and can't see the progress"))
    }

    @Test func `a refused membership change is reported with its reason`() async throws {
        let error = EstoqueError(
            Problem(
                cluster: .nodeIDRetired,
                "n4 was a member once",
                configuration: nil,
                retryDelay: Milliseconds(1)
            )
        )
        let result = await FakeAdmin([before], answer: .failure(error)).run(add)
        #expect(result.outcome == .refused)
        #expect(result.failure?.description == "refused: NODE_ID_RETIRED: n4 was a member once")
        #expect(result.failure?.isUnavailable == false)
        #expect(result.json.rendered.contains(#""outcome":"refused","reason":"NODE_ID_RETIRED""#))
    }

    @Test(arguments: [
        ("n4", "n4:1", "refused", "n4 is already a learner, at n4:1. To make it a voter, run"),
        ("n4", "h:4", "connected", "not changed to h:4: a node that answers keeps its address"),
        ("n4", "h:4", "refused", "not changed to h:4: the leader's --members names n4"),
        ("n2", "h:4", "refused", "n2 is already a voter, at n2:1. A new node needs a new name."),
    ])
    func `adding an existing member again reports its address and the next step`(
        node: String,
        address: String,
        connection: String,
        advice: String
    ) async {
        var seen = joining()
        seen.members[3].connection = connection
        let error = EstoqueError(
            Problem(cluster: .nodeAlreadySo, "no", configuration: nil, retryDelay: Milliseconds(1))
        )
        let result = await FakeAdmin([seen], answer: .failure(error))
            .run(.change(.add(node, at: address, asLearner: false)))
        #expect(result.reason == "NODE_ALREADY_SO")
        #expect(result.message.contains(advice))
    }

    private func unknown(seen: Bool, at position: UInt64) -> EstoqueError {
        var problem = Problem.changeUnknown
        problem.metadata = [
            "change_seen": String(seen), "configuration_position": String(position),
        ]
        return EstoqueError(problem, isOutcomeUnknown: true)
    }

    @Test func `a change whose reply was lost is followed to its end if the status shows it`() async
    {
        let admin = FakeAdmin(
            [before, joining(), grown],
            answer: .failure(unknown(seen: true, at: 10))
        )
        let result = await admin.run(add)
        #expect(result.outcome == .done)
        #expect(result.accepted == 10)
        #expect(admin.received.count == 1)
    }

    @Test(arguments: [(false, 12), (true, 7)] as [(Bool, UInt64)])
    func `a lost reply leaves the outcome unknown unless the status shows a new configuration`(
        seen: Bool,
        position: UInt64
    ) async {
        let admin = FakeAdmin(
            [before],
            answer: .failure(unknown(seen: seen, at: position))
        )
        let result = await admin.run(add)
        #expect(result.outcome == .unknown)
        #expect(result.failure?.isUnavailable == true)
        #expect(admin.received.count == 1)
    }

    // MARK: - Leadership

    @Test(arguments: [nil, "n2"])
    func `a leadership transfer is done when the new leader reports that it leads`(
        target: String?
    ) async {
        let moving = before.changed { $0.transferTargetID = "n2" }
        let after = NodeReport.leading(["n1": .voter, "n2": .voter], by: "n2", configuration: 7)
        let admin = FakeAdmin([before, moving, nil, after])
        let result = await admin.run(.transfer(to: target))
        #expect(admin.transfers == [target])
        #expect(result.outcome == .done)
        #expect(result.message == "n2 is the leader.")
        #expect(result.warnings.isEmpty)
    }

    @Test func `an abandoned leadership transfer fails, and names the old leader`() async {
        let moving = before.changed { $0.transferTargetID = "n2" }
        let result = await FakeAdmin([before, moving, before]).run(.transfer(to: "n2"))
        #expect(result.outcome == .givenUp)
        #expect(result.failure?.description.contains("n1 is the leader and accepts writes") == true)
        #expect(result.failure?.isUnavailable == false)
    }

    @Test func `transferring leadership to the current leader succeeds without a request`() async {
        let admin = FakeAdmin([before])
        let result = await admin.run(.transfer(to: "n1"))
        #expect(result.outcome == .done)
        #expect(admin.transfers.isEmpty)
    }
}
