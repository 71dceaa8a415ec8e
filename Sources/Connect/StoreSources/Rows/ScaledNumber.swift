/// A decimal number as databases print it, such as `10.250`, `.5` or `1.0e+03`, in whole multiples of a unit.
struct ScaledNumber: Equatable {
    /// The number times ten to the power of `decimals`, rounded half away from zero, and at most 10¹⁸ in magnitude.
    private(set) var value: Int64 = 0
    /// Whether nothing was rounded.
    private(set) var isExact = true

    private static let limit: Int64 = 1_000_000_000_000_000_000

    init?(_ text: String, decimals: Int) {
        var bytes = Array(text.utf8)[...]
        let isNegative = bytes.first == UInt8(ascii: "-")
        if isNegative || bytes.first == UInt8(ascii: "+") { bytes.removeFirst() }
        var exponent = 0
        if let mark = bytes.firstIndex(where: { $0 | 0x20 == UInt8(ascii: "e") }) {
            guard let given = Int16(String(decoding: bytes[(mark + 1)...], as: UTF8.self)) else {
                return nil
            }
            (exponent, bytes) = (Int(given), bytes[..<mark])
        }
        let point = bytes.firstIndex(of: UInt8(ascii: ".")) ?? bytes.endIndex
        let digits = (bytes[..<point] + bytes[point...].dropFirst()).map { Int64($0) - 0x30 }
        guard !digits.isEmpty, digits.allSatisfy({ $0 >= 0 && $0 <= 9 }) else { return nil }
        let wholeCount = point - bytes.startIndex + exponent + decimals
        for index in 0..<max(0, wholeCount) {
            let digit = index < digits.count ? digits[index] : 0
            value = value >= Self.limit / 10 ? Self.limit : value * 10 + digit
        }
        isExact = digits.dropFirst(max(0, wholeCount)).allSatisfy { $0 == 0 }
        if digits.indices.contains(wholeCount), digits[wholeCount] >= 5 {
            value = min(value + 1, Self.limit)
        }
        if isNegative { value = -value }
    }
}
