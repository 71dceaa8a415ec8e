import Ledger
import Testing

@testable import Node

struct LongDocumentsTests {
    private static func id(_ number: Int) -> SaleID { SaleID(unchecked: "sale-\(number)") }

    private static func sale(_ number: Int, lines: Int = LongDocuments.linesMin) -> Outcome {
        let line = SaleLine(
            sku: SKU(unchecked: "tea"),
            location: LocationID(unchecked: "s1"),
            sold: 1
        )
        return .sale(Sale(id: id(number), lines: Array(repeating: line, count: lines), version: 1))
    }

    @Test
    func `only long ones are kept, also out of a batch, and count as often as they are named`() {
        var known = LongDocuments()
        known.note(
            .batch([
                Self.sale(1, lines: 100), .done, Self.sale(2, lines: LongDocuments.linesMin - 1),
            ])
        )
        #expect(known.lines(of: [1, 2, 3, 1].map { .sale(Self.id($0)) }) == 200)
        #expect(known.lines(of: [.transfer(TransferID(unchecked: "sale-1"))]) == 0)
    }

    @Test func `the ones that were changed longest ago are forgotten`() {
        var known = LongDocuments()
        for number in 0...2 * LongDocuments.kept {
            known.note(Self.sale(number))
            if number == LongDocuments.kept { known.note(Self.sale(1)) }
        }
        let isKept = [0, 1, 2, LongDocuments.kept].map { known.lines(of: [.sale(Self.id($0))]) > 0 }
        #expect(isKept == [false, true, false, true])
    }
}
