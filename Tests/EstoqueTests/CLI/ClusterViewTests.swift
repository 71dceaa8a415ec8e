import CLIOutput
import Foundation
import JSON
import LedgerAPI
import LedgerClient
import ProcessSupport
import Testing

@testable import CLI

@Suite struct `The cluster status report` {
    private let three: KeyValuePairs<String, ProtoMember.Part> = [
        "n1": .voter, "n2": .voter, "n3": .voter,
    ]

    private func queried(_ report: NodeReport, at host: String) -> QueriedNode {
        QueriedNode(address: NodeAddress(host: host, port: 1), report: report)
    }

    private func following(_ node: String, _ leader: NodeReport) -> NodeReport {
        leader.changed { report in
            report.nodeID = node
            report.role = .follower
            report.appliedPosition = 90
            for index in report.members.indices {
                report.members[index].connection =
                    report.members[index].nodeID == node ? "self" : "connected"
                report.members[index].clearMatchPosition()
                report.members[index].mode = .unspecified
            }
        }
    }

    @Test func `cluster status says why a caller with another role sees no members`() {
        var report = NodeReport.leading(["n1": .voter], by: "n1", configuration: 7)
        report.members = []
        let view = ClusterView(ClusterReports(queried: [queried(report, at: "n1")], leader: report))
        #expect(view.notes == ["n1 is ready. Only admins and operators can see the members."])
    }

    @Test
    func `cluster status combines each node's own report with the leader's view of the others`() {
        let leader = NodeReport.leading(
            ["n1": .voter, "n2": .voter, "n3": .learner],
            by: "n2",
            configuration: 7
        )
        let clusterReports = ClusterReports(
            queried: [
                queried(following("n1", leader), at: "n1"),
                QueriedNode(
                    address: NodeAddress(host: "n4", port: 1),
                    failure: "UNREACHABLE: gone"
                ),
            ],
            leader: leader
        )
        let view = ClusterView(clusterReports)
        #expect(view.leader == "n2")
        #expect(view.members.map(\.role) == ["follower", "leader", "learner"])
        #expect(view.members.map(\.position) == [90, 100, 80])
        #expect(view.members.map(\.lag) == [10, 0, 20])
        #expect(view.members.map(\.own?.term) == [3, 3, nil])
        #expect(view.members.map(\.connection) == ["connected", "connected", "connected"])
        #expect(view.members.map(\.peer.match) == [80, 80, 80])
        #expect(view.notes.first == "Cluster f5c1b947, members as of position 7.")
        #expect(view.notes.last == "n4:1 doesn't answer: UNREACHABLE: gone")
        let json = view.json.rendered
        #expect(json.hasPrefix(#"{"leader":"n2","term":3,"commitPosition":100,"#))
        #expect(json.contains(#""clusterID":"f5c1b947","configurationPosition":7,"joint":false"#))
    }

    @Test(arguments: [("aa", false), (nil, false), ("bb", true)] as [(String?, Bool)])
    func `cluster status reports a node that holds a different ledger`(
        ledger: String?,
        isNamed: Bool
    ) {
        let leader = NodeReport.leading(three, configuration: 7).changed { $0.ledgerID = "aa" }
        let other = following("n2", leader).changed { $0.ledgerID = ledger ?? "" }
        let view = ClusterView(ClusterReports(queried: [queried(other, at: "n2")], leader: leader))
        #expect(
            view.notes.contains { $0.hasPrefix("n2 at n2:1 holds a different ledger") } == isNamed
        )
        #expect(view.json.rendered.contains(#""ledgerID":"aa""#))
    }

    @Test func `cluster status shows the old and new voters during joint consensus`() {
        let leader = NodeReport.leading(
            ["n1": .voter, "n2": .outgoing, "n4": .incoming],
            configuration: 9
        )
        let view = ClusterView(ClusterReports(leader))
        #expect(
            view.notes.contains {
                $0.contains("old voters (n1, n2) and a majority of the new voters (n1, n4)")
            }
        )
        let table = view.table.rendered(colour: false)
        #expect(table.contains("n2    follower, outgoing"))
        #expect(table.contains("n4    follower, incoming"))
        #expect(view.json.rendered.contains(#""joint":true"#))
        // The number of voters is even, but no warning is due while the change is in progress.
        #expect(view.warnings.isEmpty)
    }

    @Test func `cluster status shows a joining node's progress and why it is unreachable`() {
        var leader = NodeReport.leading(
            ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .learner],
            configuration: 9,
            joining: ProtoJoining(node: "n4", replacing: "n2", round: 2, target: 90)
        )
        leader.members[1].mode = .snapshot
        leader.members[1].stateSentBytes = 1_000_000
        leader.members[1].stateBytes = 3_000_000
        leader.members[3].connection = "closed"
        let view = ClusterView(ClusterReports(leader))
        #expect(
            view.notes.dropFirst().prefix(2) == [
                "n4 is catching up, round 2, at 80 of 90; it is unreachable at n4:1: closed.",
                "n2 is receiving a snapshot, 1 of 3 MB.",
            ]
        )
        #expect(view.table.rendered(colour: false).contains("n4    learner, joining"))
        #expect(
            view.json.rendered.contains(
                #""joining":{"node":"n4","replacing":"n2","round":2,"targetPosition":90}"#
            )
        )
    }

    @Test(arguments: [
        (ProtoGivenUp.Reason.noProgress, "made no progress"),
        (.tooSlow, "too slow for the current load"), (.unspecified, "log messages say why"),
    ])
    func `cluster status explains an abandoned promotion for as long as the node is a learner`(
        reason: ProtoGivenUp.Reason,
        words: String
    ) {
        var leader = NodeReport.leading(
            ["n1": .voter, "n2": .voter, "n3": .voter, "n4": .learner],
            configuration: 9
        )
        leader.givenUp = ProtoGivenUp(node: "n4", reason: reason, configuration: 9)
        let givenUpNotes = ClusterView(ClusterReports(leader)).notes.filter {
            $0.hasPrefix("The leader gave up: n4")
        }
        #expect(givenUpNotes.count == 1)
        #expect(givenUpNotes.allSatisfy { $0.contains(words) && $0.contains("cluster promote n4") })
        leader.members[3].part = .voter
        #expect(
            !ClusterView(ClusterReports(leader)).notes.contains {
                $0.contains("The leader gave up")
            }
        )
    }

    @Test
    func
        `cluster status distinguishes a removed node, a node waiting to join, and a node of another cluster`()
    {
        let leader = NodeReport.leading(three, configuration: 9)
        let gone = following("n9", leader).changed { report in
            report.removed = true
            report.configurationPosition = 20
            report.term = 9
            report.leaderID = "n9"
        }
        let waiting = following("n4", leader).changed { report in
            report.members = []
            report.clearLeaderID()
        }
        let foreign = following("n1", leader).changed { $0.clusterID = "0000" }
        let clusterReports = ClusterReports(
            queried: [
                queried(gone, at: "a"), queried(waiting, at: "b"), queried(foreign, at: "c"),
            ],
            leader: leader
        )
        let view = ClusterView(clusterReports)
        #expect(view.leader == "n1")
        #expect(view.members.map(\.node) == ["n1", "n2", "n3"])
        #expect(
            view.notes.contains(
                "n9 at a:1 was removed from the cluster: stop it, and delete its data."
            )
        )
        #expect(
            view.notes.contains { $0.hasPrefix("n4 at b:1, of cluster f5c1b947, is waiting to be") }
        )
        #expect(view.notes.contains("n1 at c:1 belongs to another cluster, 0000."))
    }

    @Test func `cluster status says that its view is outdated when only a removed node answers`() {
        let gone = NodeReport.leading(["n1": .voter, "n2": .outgoing], configuration: 9)
            .changed { report in
                report.nodeID = "n2"
                report.role = .candidate
                report.removed = true
                report.clearLeaderID()
            }
        let view = ClusterView(ClusterReports(queried: [queried(gone, at: "a")]))
        #expect(
            view.notes == [
                "n2 shows the cluster as it was when n2 was removed.",
                "n2 at a:1 was removed from the cluster: stop it, and delete its data.",
            ]
        )
        #expect(view.warnings.isEmpty)
    }

    @Test func `without a leader, cluster status shows the newest configuration`() {
        let old = NodeReport.leading(three, configuration: 9)
        let new = NodeReport.leading(["n1": .voter, "n2": .voter], configuration: 12)
        let reports = [following("n3", old), following("n2", new)].map { report in
            report.changed { $0.clearLeaderID() }
        }
        let view = ClusterView(
            ClusterReports(queried: reports.map { queried($0, at: $0.nodeID) })
        )
        #expect(view.members.map(\.node) == ["n1", "n2"])
        #expect(view.notes.contains { $0.hasPrefix("No leader is known") })
        #expect(view.notes.contains { $0.hasPrefix("n3 at n3:1") })
    }

    @Test(arguments: [(1, false), (2, true), (3, false), (4, true), (5, false), (6, true)])
    func `an even number of voters causes a warning`(count: Int, warns: Bool) {
        #expect(ClusterView.warnings(voters: count).isEmpty != warns)
    }

    @Test func `cluster status warns about wrong clocks and about the ledger's time running ahead`()
    {
        let day: Int64 = 86_400_000
        let leader = NodeReport.leading(three, configuration: 9).changed { report in
            report.clocks.wrong = [("n1", 3 * day), ("n3", -1_400)].map { node, ahead in
                var clock = ProtoWrongClock()
                (clock.nodeID, clock.aheadMs) = (node, ahead)
                return clock
            }
            report.clocks.disputed = true
            report.clocks.ledgerAheadMs = UInt64(3 * day)
        }
        let view = ClusterView(ClusterReports(leader))
        #expect(view.warnings.count == 4)
        #expect(view.warnings[0].hasPrefix("The clock of n1 is 3 days ahead of the others"))
        #expect(view.warnings[1].hasPrefix("The clock of n3 is 1 s behind the others"))
        #expect(view.warnings[2].hasPrefix("No majority of the clocks agree"))
        #expect(
            view.warnings[3].contains("3 days ahead") && view.warnings[3].contains("in 30 days")
        )
        #expect(view.warnings.allSatisfy(view.notes.contains))
    }

    @Test
    func
        `cluster status warns about expiring certificates, plaintext ports and ports without access control`()
    {
        let now = Date(timeIntervalSince1970: 1_000 * 86_400)
        let leader = NodeReport.leading(three, configuration: 9)
        let first = following("n1", leader).changed { report in
            report.ports.certificatesEndSeconds = 1_013 * 86_400 + 5
        }
        let second = following("n2", leader).changed { report in
            report.ports.certificatesEndSeconds = 1_090 * 86_400
            report.ports.plaintext = ["10.0.0.2:7001"]
            report.ports.unguarded = ["10.0.0.2:7001", "10.0.0.2:7002"]
        }
        let third = following("n3", leader).changed { report in
            report.ports.certificatesEndSeconds = 999 * 86_400
        }
        let clusterReports = ClusterReports(
            queried: [first, second, third].map { queried($0, at: $0.nodeID) },
            leader: leader
        )
        let view = ClusterView(clusterReports, now: now)
        #expect(view.notes.contains("Days until the certificates expire: n1 13, n2 90, n3 -1."))
        let begins = [
            "The certificates of n1 expire in 13 days", "n2 uses no TLS at 10.0.0.2:7001",
            "n2 has no access control at 10.0.0.2:7001, 10.0.0.2:7002",
            "The certificates of n3 have expired",
        ]
        #expect(view.warnings.count == begins.count)
        for (warning, begin) in zip(view.warnings, begins) { #expect(warning.hasPrefix(begin)) }
    }
}
