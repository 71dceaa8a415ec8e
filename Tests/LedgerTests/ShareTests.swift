import Testing

@testable import Ledger

/// Tests the one division of amounts.
struct ShareTests {
    @Test func `a share is rounded as stored amounts always were`() {
        for amount: Int128 in -12...12 {
            for part: Int128 in -7...7 {
                for whole: Int128 in 1...8 {
                    let product = amount * part
                    #expect(amount.share(part, of: whole, rounding: .towardZero) == product / whole)
                    let nearest = (product + product.signum() * (whole / 2)) / whole
                    #expect(amount.share(part, of: whole, rounding: .nearest) == nearest)
                }
            }
        }
    }

    @Test func `a share is exact beyond 128 bits, and 0 without a whole`() {
        let huge = Int128.max
        #expect(huge.share(huge - 1, of: huge, rounding: .nearest) == huge - 1)
        #expect(huge.share(1, of: 0, rounding: .nearest) == 0)
    }

    @Test func `values, costs and portions stop at their limits`() {
        #expect(Int64.min.share(2, of: 1) == -StockValue.amountMax)
        #expect(Int64.max.cost(of: 2, per: 1) == LedgerLimits.priceMax)
        #expect([-1, 2, 9].map { Int128(10).portion($0, of: 3) } == [0, 6, 10])
        #expect(Int128(-10).portion(1, of: 3) == 0)
    }
}
