import NIOCore
import TestSupport
import Testing

@testable import Node

struct AdmissionTests {
    private typealias Node = AdmittingNode
    /// Entries of each shop's delivery; four of them fill the window.
    private static let length = Node.window / 4

    private let node = Node()

    private func deliver(_ shops: Range<Int>) {
        for shop in shops { node.submit("\(shop)-", count: Self.length, by: "shop\(shop)") }
    }

    private func deliveries(_ shops: Range<Int>) -> [String] {
        shops.flatMap { Node.names("\($0)-", Self.length) }
    }

    @Test func `a sale waits for a window of a crowd, which keeps its order`() {
        deliver(0..<30)
        for round in 0..<8 {
            #expect((Node.window...Node.window + Self.length).contains(node.unanswered.count))
            node.submit("sale\(round)-", count: 1, by: "till")
            #expect(node.log.last == "sale\(round)-0")
            node.answer(100)
        }
        node.answer(2_000)
        #expect(node.log.filter { !$0.hasPrefix("sale") } == deliveries(0..<30))
        #expect(node.told.values.joined().allSatisfy { $0 == Node.done })
    }

    @Test func `a crowd keeps to the pace of a database that is behind, once a sale goes past it`()
    {
        node.isStoreBehind = true
        node.submit("before", count: 1, by: "till")
        deliver(0..<12)
        node.answer(1_000)
        #expect(node.log.count == 1 + 3 * Node.window)
        deliver(12..<30)
        node.submit("between", count: 1, by: "till")
        for windows in 4...6 {
            node.answer(1_000)
            #expect(node.log.count == 2 + windows * Node.window)
            node.admission.stored()
            node.advance()
        }
        node.isStoreBehind = false
        node.answer(1_000)
        #expect(node.log.count == 2 + 30 * Self.length)
    }

    @Test func `commands that name short documents fill no more of the window than their bytes`() {
        for shop in 0..<6 {
            node.submit("\(shop)-", count: Self.length, by: "shop\(shop)", documents: Self.length)
        }
        #expect(node.log == deliveries(0..<4))
    }

    @Test func `a short command about a long document waits as if it carried the lines`() {
        let lines = (Self.length - 1) * 1_024 / SubmittedCall.lineBytes
        for shop in 0..<6 {
            node.submit("\(shop)-", count: 1, by: "shop\(shop)", documents: 1, knownLines: lines)
        }
        node.submit("sale", count: 1, by: "till")
        node.submit("later", count: 1, by: "shop5")
        node.answer(100)
        #expect(node.log == ["0-0", "1-0", "2-0", "3-0", "sale0", "4-0", "5-0", "later0"])
    }

    @Test func `the shortest calls that wait are bounded in number`() {
        deliver(0..<5)
        let room = (2_000 - Self.length) * 1_024 / Admission.shortBytes
        for call in 0...room { node.submit("sale\(call)-", count: 1, by: "shop4") }
        #expect(node.told["sale\(room - 1)-"] == [nil])
        #expect(node.told["sale\(room)-"] == [.overloaded])
    }

    @Test func `those who wait are told with the first that no leader is there`() {
        deliver(0..<10)
        node.answer(1, .noLeader)
        for shop in 4..<10 {
            #expect(node.told["\(shop)-"] == Array(repeating: .noLeader, count: Self.length))
        }
        node.answer(1_000, .noLeader)
        deliver(10..<20)
        node.answer(1_000)
        #expect(node.log == deliveries(0..<4) + deliveries(10..<20))
    }

    @Test func `a node that takes no writes leaves nobody waiting behind its window`() {
        deliver(0..<6)
        node.admission.refuseWaiting(.overloaded)
        for shop in 4..<6 {
            #expect(node.told["\(shop)-"] == Array(repeating: .overloaded, count: Self.length))
        }
        node.submit("sale", count: 1, by: "shop5")
        #expect(node.log == deliveries(0..<4) + ["sale0"])
    }

    @Test func `what finds no room, or waits past its deadline, is refused undone`() {
        let refused = [SubmitResult?](repeating: .overloaded, count: Self.length)
        deliver(0..<36)
        #expect(node.told["34-"]?.allSatisfy { $0 == nil } == true)
        #expect(node.told["35-"] == refused)
        node.now = node.now + .seconds(1)
        node.advance()
        for shop in 4..<35 { #expect(node.told["\(shop)-"] == refused) }
        deliver(36..<60)
        node.answer(2_000)
        #expect(node.log == deliveries(0..<4) + deliveries(36..<60))
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `each actor's requests keep their order, and all are answered`(seed: UInt64) {
        var random = SplitMix(seed: seed)
        var actors: [String?] = []
        for number in 0..<60 {
            actors.append(["erp", "web", "till", "till", nil].randomElement(using: &random) ?? nil)
            let count = [1, 1, 3, 20, 150, 300].randomElement(using: &random) ?? 1
            node.submit("\(number)-", count: count, by: actors[number])
            node.answer(Int.random(in: 0..<120, using: &random))
        }
        node.answer(20_000)
        #expect(node.told.values.joined().allSatisfy { $0 == Node.done || $0 == .overloaded })
        let order = node.log.compactMap { Int($0.prefix { $0 != "-" }) }
        for actor in ["erp", "web", "till"] {
            let own = order.filter { actors[$0] == actor || actors[$0] == nil }
            #expect(own == own.sorted())
        }
    }
}
