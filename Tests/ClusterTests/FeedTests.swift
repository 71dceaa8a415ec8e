import Foundation
import Ledger
import LedgerClient
import LedgerModel
import TestSupport
import Testing

extension ClusterTests {
    /// Compares the change feed of real nodes with the stock that the model has at each position.
    @Suite struct FeedTests {
        private static let skus = (1...3).map { SKU(unchecked: "item-\($0)") }
        private static let places = (1...2).map { LocationID(unchecked: "place-\($0)") }

        @Test
        func `the feed has every change in order with its stock, at any node and after restarts`()
            async throws
        {
            try await Cluster.run { cluster in
                var history = FeedHistory(skus: Self.skus, places: Self.places)
                let client = cluster.roamingClient(from: 0, actor: "writer", timeout: .seconds(60))
                var chance = Chance(seed: 1)
                var generator = Self.generator(chance.fork())
                for command in generator.opening(units: 10) {
                    try await history.send(command, with: client)
                }
                var watcher = Watcher(cursor: history.last)
                history.changes = []
                for step in 1...360 {
                    try await history.send(generator.command(for: history.model), with: client)
                    if chance.once(in: 8) { try await watcher.poll(chance.pick(cluster.nodes)) }
                    guard step.isMultiple(of: 120) else { continue }
                    let node = cluster.nodes[step / 120 - 1]
                    cluster.kill(node)
                    try cluster.start(node)
                    try await cluster.waitUntilCaughtUp(node)
                    try await watcher.poll(node)
                }
                try await eventually("the watcher has the last change", within: .seconds(60)) {
                    try await watcher.poll(chance.pick(cluster.nodes))
                    return watcher.cursor >= history.changes.last?.position ?? 0
                }
                #expect(history.changes.count > 100)
                #expect(history.faults(in: watcher.events) == [])
                Self.expectFaultsAreFound(in: watcher.events, history)
            }
        }

        /// Shows that the comparison fails for a feed that loses, reorders or misstates a change.
        private static func expectFaultsAreFound(
            in events: [FeedHistory.Change],
            _ history: FeedHistory
        ) {
            let lost = history.changes[history.changes.count / 2]
            let misstated = events.map {
                FeedHistory.Change(
                    position: $0.position,
                    level: $0.level,
                    available: $0 == lost ? -1 : $0.available
                )
            }
            for wrong in [events.filter { $0 != lost }, events.reversed(), misstated] {
                #expect(history.faults(in: wrong) != [])
            }
        }

        /// Leaves out the edits after which a feed may refuse a cursor, and what would make the leader write by itself.
        private static func generator(_ chance: Chance) -> CommandGenerator {
            let others: [JournalRow.Kind] = [
                .upsertItem, .upsertLocation, .setStockPolicy, .setAccess, .setOrderPolicy,
                .setRetention,
                .setSettings, .extend, .resolveConflict, .renameItem, .changeUnit,
            ]
            let leftOut = Set(others + JournalRow.Kind.allCases.filter(\.isOfStore))
            return CommandGenerator(skus: skus, places: places, leavingOut: leftOut, chance: chance)
        }

        /// A client that polls for every change at the test's locations, and checks the chain of `prev`.
        private struct Watcher {
            private struct Page: Decodable {
                struct Event: Decodable {
                    struct Content: Decodable {
                        let position: UInt64
                        let prev: UInt64
                        let sku: String?
                        let location: String?
                        let available: Quantity?
                    }

                    let data: Content
                }

                let events: [Event]
                let next: UInt64
            }

            var cursor: UInt64
            var events: [FeedHistory.Change] = []

            mutating func poll(_ node: Cluster.Node) async throws {
                let filter = places.map { "&location=\($0)" }.joined()
                let target = "/v1/changes:poll?mode=log&wait=1s&after=\(cursor)\(filter)"
                guard let answer = await HTTPAnswer.get(target, port: node.httpPort),
                    answer.status != 503
                else { return }
                try #require(answer.status == 200, "\(answer.text)")
                let page = try JSONDecoder().decode(Page.self, from: answer.body)
                for event in page.events.map(\.data) {
                    #expect(event.prev == cursor)
                    cursor = event.position
                    guard let sku = event.sku, let location = event.location,
                        let available = event.available
                    else { continue }
                    events.append(
                        .init(position: cursor, level: "\(sku)@\(location)", available: available)
                    )
                }
                #expect(page.next >= cursor)
                cursor = page.next
            }
        }
    }
}
