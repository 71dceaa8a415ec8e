import Ledger
import LedgerAPI
import NIOCore

/// A Reserve command that is encoded once, and then patched with the bytes that differ for each request.
///
/// The load generator shares its cores with the nodes that it measures, so encoding must be cheap.
struct ReserveTemplate {
    private let bytes: [UInt8]
    private let tagOffset: Int?
    private let requestOffset: Int
    private let reservationOffset: Int
    private let skuOffset: Int
    private let locationOffset: Int
    private let customerOffset: Int
    private let skus: FixedTexts
    private let locations: FixedTexts
    private let customers: FixedTexts

    /// The smallest tag, chosen so that every tag is a varint of three bytes.
    private static let firstTag: UInt64 = 1 << 14
    /// The maximum number of tags, chosen so that every tag is a varint of three bytes.
    static let tagsMax = 1 << 18

    init(_ stock: BenchStock, for mode: BenchMode) {
        skus = FixedTexts(stock.skus.map(\.text))
        locations = FixedTexts(stock.locations.map(\.text))
        let customerNames = (0..<Int32(BenchStock.customers)).map(BenchStock.customer)
        customers = FixedTexts(customerNames.map(\.text))
        let requestMark = "11111111-1111-4111-8111-111111111111"
        let reservationMark = "22222222-2222-4222-8222-222222222222"
        let sample = stock.request(
            id: RequestID(unchecked: requestMark),
            reservation: ReservationID(unchecked: reservationMark),
            levelIndex: 0,
            customer: customerNames[0]
        )
        var encoded: [UInt8] = []
        switch mode {
        case .unary: encoded = sample.methodBytes
        case .session: SessionCodec.append(sample, tag: Self.firstTag, to: &encoded)
        case .batch: SessionCodec.append(sample, to: &encoded)
        }
        let mark: [UInt8] = [0x08, 0x80, 0x80, 0x01]
        tagOffset = mode == .session ? Self.find(mark, in: encoded) + 1 : nil
        requestOffset = Self.find(Array(requestMark.utf8), in: encoded)
        reservationOffset = Self.find(Array(reservationMark.utf8), in: encoded)
        skuOffset = Self.find(Array(stock.skus[0].text.utf8), in: encoded)
        locationOffset = Self.find(Array(stock.locations[0].text.utf8), in: encoded)
        customerOffset = Self.find(Array(customerNames[0].text.utf8), in: encoded)
        bytes = encoded
    }

    private static func find(_ mark: [UInt8], in bytes: [UInt8]) -> Int {
        let starts = 0...max(0, bytes.count - mark.count)
        guard let offset = starts.first(where: { bytes[$0...].starts(with: mark) }) else {
            preconditionFailure("the encoded command must contain the placeholder")
        }
        return offset
    }

    /// The size of one encoded command in bytes.
    var count: Int { bytes.count }

    /// Returns the index of the client that an answer's tag refers to.
    static func index(ofTag tag: UInt64) -> Int? {
        guard tag >= firstTag, tag < firstTag + UInt64(tagsMax) else { return nil }
        return Int(tag - firstTag)
    }

    /// Appends the encoded command for a request, with a tag derived from `index` in session mode.
    func append(_ pending: LoadRequest, index: Int, to buffer: inout ByteBuffer) {
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { target in
            // The buffer has at least `count` writable bytes, and all offsets are within the template.
            bytes.withUnsafeBytes { target.copyMemory(from: $0) }
            if let tagOffset {
                let tag = UInt32(truncatingIfNeeded: Self.firstTag) + UInt32(index)
                target[tagOffset] = UInt8(tag & 0x7F) | 0x80
                target[tagOffset + 1] = UInt8(tag >> 7 & 0x7F) | 0x80
                target[tagOffset + 2] = UInt8(tag >> 14)
            }
            pending.request.write(to: target, at: requestOffset)
            pending.reservation.write(to: target, at: reservationOffset)
            let levelIndex = Int(pending.levelIndex)
            skus.write(levelIndex / locations.count, to: target, at: skuOffset)
            locations.write(levelIndex % locations.count, to: target, at: locationOffset)
            customers.write(Int(pending.customer), to: target, at: customerOffset)
            return count
        }
    }
}

/// Strings of equal length, packed into one byte array.
private struct FixedTexts {
    private let bytes: [UInt8]
    private let width: Int
    let count: Int

    init(_ texts: [String]) {
        width = texts.first?.utf8.count ?? 0
        count = texts.count
        precondition(
            texts.allSatisfy { [width] in $0.utf8.count == width },
            "all texts must have the same length"
        )
        bytes = texts.flatMap(\.utf8)
    }

    func write(_ index: Int, to target: UnsafeMutableRawBufferPointer, at offset: Int) {
        bytes.withUnsafeBytes { source in
            let text = UnsafeRawBufferPointer(rebasing: source[index * width..<(index + 1) * width])
            UnsafeMutableRawBufferPointer(rebasing: target[offset...]).copyMemory(from: text)
        }
    }
}
