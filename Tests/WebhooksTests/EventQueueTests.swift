import JSON
import Ledger
import TestSupport
import Testing

@testable import Webhooks

@Suite struct EventQueueTests {
    private func progress(_ position: UInt64) -> Progress {
        Progress(journal: JournalCursor(cluster: "c", ledger: "l", position: Position(position)))
    }

    private func event(_ key: String, at position: UInt64) -> WebhookEvent {
        WebhookEvent(
            id: "\(position)_\(key)",
            .stockChanged,
            about: key,
            origin: .journal(Position(position)),
            time: LogTime(microseconds: position),
            data: [:]
        )
    }

    private func drain(_ queue: inout EventQueue) -> [String] {
        var ids: [String] = []
        while let event = queue.first {
            ids.append(event.id)
            queue.removeFirst()
        }
        return ids
    }

    @Test func `the mode latest keeps the newest event of each key, in order`() {
        var queue = EventQueue(mode: .latest, progress: progress(0))
        queue.append(
            [event("a", at: 1), event("b", at: 2), event("a", at: 3)],
            through: progress(3)
        )
        queue.append([event("c", at: 4), event("b", at: 5)], through: progress(6))
        #expect(queue.delivered == progress(2))
        #expect(drain(&queue) == ["evt_3_a", "evt_4_c", "evt_5_b"])
        #expect(queue.delivered == progress(6))
    }

    @Test func `the progress stays before a request to resynchronize until it is delivered`() {
        var queue = EventQueue(mode: .latest, progress: progress(7))
        queue.append([.resync(.behindRetention, through: Position(900))], through: progress(900))
        queue.append([event("a", at: 901)], through: progress(901))
        #expect(queue.delivered == progress(7))
        queue.removeFirst()
        #expect(queue.delivered == progress(900))
    }

    @Test(arguments: WebhookSettings.Mode.allCases, 1...20 as ClosedRange<UInt64>)
    func `restarts from the delivered progress lose no event`(
        mode: WebhookSettings.Mode,
        seed: UInt64
    ) {
        var random = SplitMix(seed: seed)
        let journal = (1...60).map { (position: UInt64) in
            ["a", "b", "c", "d"].filter { _ in Bool.random(using: &random) }
                .map { event($0, at: position) }
        }
        var queue = EventQueue(mode: mode, progress: progress(0))
        var received: [WebhookEvent] = []
        while queue.delivered != progress(60) {
            switch Int.random(in: 0..<20, using: &random) {
            case 0: queue = EventQueue(mode: mode, progress: queue.delivered)
            case 1...4:
                let start = Int(queue.read.journal?.position.rawValue ?? 0)
                let end = min(60, start + Int.random(in: 0...5, using: &random))
                queue.append(Array(journal[start..<end].joined()), through: progress(UInt64(end)))
            default:
                guard let event = queue.first else { continue }
                received.append(event)
                queue.removeFirst()
            }
        }
        let all = Array(journal.joined())
        let lastByKey = { (events: [WebhookEvent]) in
            Dictionary(events.map { ($0.key, $0.id) }) { $1 }
        }
        #expect(lastByKey(received) == lastByKey(all))
        var seen: Set<String> = []
        #expect(mode == .latest || received.filter { seen.insert($0.id).inserted } == all)
    }
}
