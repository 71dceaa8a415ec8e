import Raft
import Testing

@testable import Node

struct SealTurnsTests {
    private let members: [NodeID] = ["n1", "n2", "n3", "n4"]

    @Test(arguments: Array(stride(from: UInt64(1_000), to: 1_400, by: 7)))
    func `members that begin together go on apart, each once a period`(now: UInt64) {
        func pause(_ node: NodeID, at time: UInt64) -> UInt64 {
            SealTurns.pause(of: node, among: members, period: 200, wallMicroseconds: time)
        }
        #expect(members.map { (now + pause($0, at: now)) % 200 } == [0, 50, 100, 150])
        for node in members {
            #expect((50..<250).contains(pause(node, at: now)))
            // A turn of the loop comes a little late.
            #expect(pause(node, at: now + pause(node, at: now) + 3) == 197)
        }
        #expect(pause("n9", at: now) == 200)
    }
}
