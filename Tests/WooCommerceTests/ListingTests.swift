import Foundation
import ShopCore
import TestSupport
import Testing

@testable import WooCommerce

@Suite struct ListingTests {
    private struct Numbered: Row {
        static let fields = "id"
        var id: Int
    }

    @Test(arguments: 0..<20 as Range<UInt64>)
    func `a row that stays in a changing list is returned once`(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        var list = Set((1...900).filter { _ in Bool.random(using: &random) })
        var stayed = list
        var returned: [Int] = []
        var next: ListPosition? = ListPosition()
        while let position = next {
            let rows = list.sorted().dropFirst(position.offset).prefix(100).map { Numbered(id: $0) }
            let page = try position.advance(over: rows, total: rows.isEmpty ? 0 : list.count)
            returned += page.rows.map(\.id)
            next = page.next
            for _ in 0..<Int.random(in: 0...80, using: &random) {
                let id = Int.random(in: 1...900, using: &random)
                if list.remove(id) == nil { list.insert(id) }
            }
            stayed.formIntersection(list)
        }
        #expect(stayed.isSubset(of: returned))
        #expect(returned == Set(returned).sorted())
    }

    @Test func `a pass reads the trash last, and the next overlaps its beginning`() throws {
        var cursor = OrderCursor()
        var more = [cursor.advance(to: ListPosition(offset: 99, lastID: 7), time: 1_000)]
        more.append(cursor.advance(to: nil, time: 1_500))
        #expect(cursor.changesAfter == 940)
        more.append(cursor.advance(to: nil, time: 2_000))
        #expect(cursor.isInTrash && cursor.changesAfter == 940)
        cursor = try OrderCursor(text: cursor.text())
        more.append(cursor.advance(to: nil, time: 2_500))
        #expect(cursor.changesAfter == 1_940 && cursor.firstRead == 1_000)
        #expect(more == [true, false, true, false])
    }

    @Test func `a filter avoids the hour that summer time skips`() throws {
        func filter(_ text: String) throws -> String? {
            let time = try JSONDecoder().decode(Timestamp.self, from: Data("\"\(text)\"".utf8))
                .seconds
            return ChangeFilter.modification.query(after: time, now: time)["modified_after"]
        }
        #expect(try filter("2026-03-29T01:30:00") == "2026-03-29T00:30:00")
        #expect(try filter("2026-03-29T12:30:00") == "2026-03-29T12:30:00")
        #expect(try filter("2026-07-01T01:30:00") == "2026-07-01T01:30:00")
    }

    @Test func `an old shop is asked for older orders after a pause`() {
        let filter = ChangeFilter.creation(secondsFromGMT: -3 * 3_600)
        let day = 86_400
        #expect(
            filter.query(after: 100 * day, now: 100 * day + 65) == ["after": "1970-04-10T19:00:00"]
        )
        #expect(filter.query(after: 100 * day, now: 101 * day) == ["after": "1970-01-10T21:00:00"])
    }

    @Test func `long lists of SKUs are split, and a SKU with a comma is sought alone`() {
        let skus = (0..<100).map { String(repeating: "é", count: 30) + "\($0)" }
        let queries = ProductReader.queries(for: ["A,B"] + skus)
        #expect(queries.last == "A,B")
        #expect(queries.dropLast().joined(separator: ",") == skus.joined(separator: ","))
        #expect(queries.allSatisfy { APIKey.encoded($0).utf8.count <= 4_000 })
    }
}
