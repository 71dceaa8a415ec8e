import Foundation
import Raft
import Testing

@testable import Backup

struct ArchiveScheduleTests {
    @Test(arguments: [1, 5], [0.0, 0.25, 0.999, 1_800_000_003.5])
    func `three nodes archive at evenly spaced times`(seconds: Int, now: Double) {
        let settings = ArchiveSettings(destination: .directory("/"), seconds: seconds)
        let members: [NodeID] = ["n3", "n1", "n2"]
        let delays = members.map {
            settings.delay(after: Date(timeIntervalSince1970: now), for: $0, among: members)
        }.sorted()
        #expect(delays[0] > .zero && delays[2] <= .seconds(seconds))
        for (earlier, later) in zip(delays, delays.dropFirst()) {
            #expect(abs((later - earlier) / .seconds(seconds) - 1 / 3) < 0.002)
        }
    }
}
