/// A point on the Earth, written in decimal degrees as `38.7223,-9.1393`.
public struct Coordinates: Equatable, Sendable {
    /// The latitude in millionths of a degree; positive values are north of the equator.
    public let latitude: Int32
    /// The longitude in millionths of a degree; positive values are east of Greenwich.
    public let longitude: Int32

    /// The maximum number of decimal places, which allows everything that a map program prints.
    private static let placesMax = 20

    /// Parses the latitude and the longitude, or returns nil if either is malformed or out of range.
    ///
    /// One space may follow the comma. Decimal places beyond the sixth are ignored.
    public init?(_ text: String) {
        let parts = Array(text.utf8).split(
            separator: UInt8(ascii: ","),
            maxSplits: 1,
            omittingEmptySubsequences: false
        )
        guard parts.count == 2,
            let latitude = Self.millionths(parts[0], limit: 90),
            let longitude = Self.millionths(parts[1].dropping(" "), limit: 180)
        else { return nil }
        self.latitude = latitude
        self.longitude = longitude
    }

    private static func millionths(_ text: ArraySlice<UInt8>, limit: Int) -> Int32? {
        let unsigned = text.dropping("-")
        let parts = unsigned.split(
            separator: UInt8(ascii: "."),
            maxSplits: 1,
            omittingEmptySubsequences: false
        )
        let places = parts.count == 2 ? parts[1] : [UInt8(ascii: "0")]
        guard let degrees = parts[0].decimal(digits: 1...3),
            (1...placesMax).contains(places.count), places.allSatisfy(\.isDigit),
            let fraction = (places + "00000".utf8).prefix(6).decimal(digits: 6...6),
            degrees < limit || degrees == limit && places.allSatisfy({ $0 == UInt8(ascii: "0") })
        else { return nil }
        let value = Int32(degrees * 1_000_000 + fraction)
        return unsigned.count < text.count ? -value : value
    }
}

extension ArraySlice<UInt8> {
    /// Returns the bytes without their first one if it is `character`.
    func dropping(_ character: Unicode.Scalar) -> Self {
        first == UInt8(ascii: character) ? dropFirst() : self
    }

    /// Returns the number that the bytes spell, or nil unless they are only digits and their count is in `digits`.
    func decimal(digits: ClosedRange<Int>) -> Int? {
        guard digits.contains(count), allSatisfy(\.isDigit) else { return nil }
        return reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
    }
}

extension UInt8 {
    var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
}
