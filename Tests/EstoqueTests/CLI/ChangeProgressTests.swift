import ArgumentParser
import LedgerAPI
import Testing

@testable import CLI

@Suite struct `The progress of a membership change` {
    private func catchingUp(
        _ match: UInt64,
        round: UInt32 = 1,
        connection: String = "connected"
    ) -> ChangePhase {
        var member = ProtoMember("n4", .learner)
        (member.peerAddress, member.connection, member.matchPosition) = ("h:4", connection, match)
        let joining = ProtoJoining(node: "n4", round: round, target: 9_000)
        return .catchingUp(.init(joining: joining, member: member))
    }

    @Test func `without a terminal, progress prints one line for each step`() {
        let output = Collected()
        var progress = ChangeProgress(.steps, log: output.add, rewrite: output.add)
        progress.show(.begun(at: 10), after: .zero)
        progress.show(catchingUp(100), after: .seconds(1))
        progress.show(catchingUp(200), after: .seconds(2))
        progress.show(catchingUp(300, round: 2), after: .seconds(3))
        progress.show(catchingUp(300, round: 2, connection: "closed"), after: .seconds(4))
        progress.show(.deciding(old: ["n1"], new: ["n1", "n4"]), after: .seconds(5))
        progress.end()
        #expect(
            output.lines == [
                "started at position 10", "n4 is catching up, round 1, at 100 of 9000",
                "n4 is catching up, round 2, at 300 of 9000",
                "n4 is catching up, round 2, at 300 of 9000; it is unreachable at h:4: closed",
                "in joint consensus between the old voters (n1) and the new ones (n1, n4)",
            ]
        )
    }

    @Test func `on a terminal, progress rewrites one line and shows the catch-up speed`() {
        let output = Collected()
        var progress = ChangeProgress(.line, log: output.add, rewrite: output.add)
        progress.show(catchingUp(1_000), after: .seconds(1))
        progress.show(catchingUp(3_000), after: .seconds(2))
        progress.show(catchingUp(5_000), after: .seconds(65))
        progress.end()
        progress.end()
        #expect(
            output.lines == [
                "n4 is catching up, round 1, at 1000 of 9000  0:01",
                "n4 is catching up, round 1, at 3000 of 9000  2000 entries/s  0:02",
                "n4 is catching up, round 1, at 5000 of 9000  1:05", "",
            ]
        )
    }

    @Test func `snapshot progress is shown in megabytes`() {
        func bringing(_ sent: UInt64?) -> ChangePhase {
            var member = ProtoMember("n4", .learner)
            (member.mode, member.matchPosition) = (.snapshot, 0)
            if let sent { (member.stateSentBytes, member.stateBytes) = (sent, 280_000_000) }
            let joining = ProtoJoining(node: "n4", round: 1, target: 9_000)
            return .catchingUp(.init(joining: joining, member: member))
        }
        let output = Collected()
        var progress = ChangeProgress(.line, log: output.add, rewrite: output.add)
        progress.show(bringing(nil), after: .seconds(1))
        progress.show(bringing(10_000_000), after: .seconds(2))
        progress.show(bringing(40_000_000), after: .seconds(3))
        progress.show(bringing(40_000_000), after: .seconds(10))
        progress.show(catchingUp(8_000), after: .seconds(11))
        #expect(
            output.lines == [
                "n4 is receiving a snapshot  0:01",
                "n4 is receiving a snapshot, 10 of 280 MB  0:02",
                "n4 is receiving a snapshot, 40 of 280 MB  30 MB/s  0:03",
                "n4 is receiving a snapshot, 40 of 280 MB  0:10",
                "n4 is catching up, round 1, at 8000 of 9000  0:11",
            ]
        )
    }

    @Test func `the silent progress style prints nothing`() {
        let output = Collected()
        var progress = ChangeProgress(.silent, log: output.add, rewrite: output.add)
        progress.show(catchingUp(1_000), after: .seconds(1))
        progress.end()
        #expect(output.lines.isEmpty)
    }

    @Test(arguments: [
        ("n4=h:1", "n4", "h:1"), ("n4=[::1]:7001", "n4", "[::1]:7001"), ("n4", "n4", nil),
    ])
    func `a member argument is parsed into a name and an optional address`(
        text: String,
        node: String,
        address: String?
    ) throws {
        let member = try MemberArgument(text)
        #expect(member.node == node)
        #expect(member.address == address)
    }

    @Test(arguments: ["", "=h:1", "n4=", "n4=h", "n4=h:0", "n 4=h:1", "n4=h:65536"])
    func `a malformed member argument is refused`(text: String) {
        #expect(throws: ValidationError.self) { try MemberArgument(text) }
    }
}

/// Collects the printed lines, in order.
private final class Collected {
    var lines: [String] = []

    func add(_ line: String) { lines.append(line) }
}
