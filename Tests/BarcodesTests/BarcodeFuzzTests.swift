import Barcodes
import TestSupport
import Testing

struct BarcodeFuzzTests {
    private static let samples = [
        "04252614", "2000002001027", "ISBN-13: 978-0-306-40615-7 51299", "080442957X",
        "]d2010400638133393110LOT\u{1D}1727020031030012503012", "02040063813339313712",
        "(01)04006381333931(17)270200(3103)001250", "20IIIIIWWWWWC",
        "https://a.example/01/4006381333931/10/L?17=270200&3103=001250",
    ]
    private static let alphabet = Array("0123456789012301()]/?&=#- XIWPC\u{1D}\u{0}é".utf8)

    /// Returns a sample after a few random insertions, deletions, cuts and splices.
    private static func mutant(using random: inout SplitMix) -> String {
        var bytes = Array(random.pick(samples).utf8)
        for _ in 0..<Int.random(in: 0...3, using: &random) {
            let place = Int.random(in: 0...bytes.count, using: &random)
            let letter = random.pick(alphabet)
            switch Int.random(in: 0...4, using: &random) {
            case 0: bytes.insert(letter, at: place)
            case 1 where place < bytes.count: bytes[place] = letter
            case 2 where place < bytes.count: bytes.remove(at: place)
            case 3: bytes.removeLast(place)
            default: bytes += random.pick(samples).utf8
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    @Test func `any text gives few candidates, and only GTINs with a correct check digit`() {
        var random = SplitMix(seed: 84)
        var found = 0
        for _ in 0..<20_000 {
            let text = Self.mutant(using: &random)
            let code = Barcode(text, layouts: ScaleLayout.list("\(text) 20IIIIIWWWWWC"))
            #expect(code.candidates.first == text && code.candidates.count <= 64, "\(text)")
            #expect(code.expiry?.text(inYear: 2027).count ?? 10 == 10, "\(text)")
            guard let gtin = code.gtin else {
                #expect(code.count == nil && code.amount == nil && code.scaleLabel == nil)
                continue
            }
            found += 1
            let digits = gtin.compactMap(\.wholeNumberValue)
            let sum = digits.enumerated().reduce(0) { $0 + $1.element * (3 - $1.offset % 2 * 2) }
            #expect(digits.count == 14 && sum.isMultiple(of: 10), "\(text)")
        }
        #expect(found > 5_000)
    }

    @Test func `every form of a GTIN decodes to that GTIN`() throws {
        var random = SplitMix(seed: 85)
        for _ in 0..<300 {
            let six = String(
                String(Int.random(in: 1_000_000...1_999_999, using: &random)).suffix(6)
            )
            let book = "9780306\(six.prefix(5))"
            let texts = [six] + (0...9).map { "\(book)\($0)" }
            let codes = texts.map { Barcode($0) }.filter { $0.gtin != nil }
            try #require(codes.count == 2)
            for code in codes {
                let other = random.pick(code.candidates)
                #expect(Barcode(other).gtin == code.gtin, "\(other)")
            }
        }
    }
}
