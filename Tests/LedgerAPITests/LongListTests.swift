import Ledger
import SwiftProtobuf
import TestSupport
import Testing

@testable import LedgerAPI

struct LongListTests {
    /// Returns a Reserve message with this many lines, followed by another field.
    private func reserve(lines: Int) -> ProtoReserveRequest {
        .with {
            $0.requestID = "r"
            $0.actor = "till"
            $0.reservationID = "hold"
            $0.owner = ProtoOwner(Owner(kind: .customer, reference: Reference(unchecked: "ana")))
            $0.lines = Array(
                repeating: .with {
                    $0.sku = String(repeating: "a", count: 40)
                    $0.locationID = String(repeating: "b", count: 40)
                    $0.quantity = 1
                },
                count: lines
            )
            $0.ttlMs = 1_000
        }
    }

    private func batched(_ reserve: ProtoReserveRequest) -> ProtoCommand {
        .with { $0.atomicBatch.commands = [.with { $0.reserve = reserve }] }
    }

    private func shortened(_ bytes: [UInt8]) -> [UInt8]? {
        LongLists.shortened(bytes.span.bytes, 0..<bytes.count)
    }

    @Test
    func `truncation leaves an overlong list one entry over the limit and keeps other fields`() {
        let (long, short) = (reserve(lines: 3_000), reserve(lines: 1_001))
        #expect(shortened(long.wireBytes) == short.wireBytes)
        #expect(shortened(batched(long).wireBytes) == batched(short).wireBytes)
        #expect(shortened(long.wireBytes + [0x2A, 9]) == short.wireBytes + [0x2A, 9])
        #expect(shortened(short.wireBytes) == nil)
    }

    @Test func `an overlong list is rejected by field name without decoding its tail`() throws {
        var long = reserve(lines: 3_000).wireBytes
        // Appends a malformed last line, which would fail if it were decoded.
        long += [FieldKey.block(5), 1, 0xFF]
        let invalid = try #require(throws: InvalidRequest.self) {
            try IncomingRequest(reserve(lines: 3_000))
        }
        #expect(invalid.violations.map(\.field) == ["lines"])
        #expect(throws: Problem(invalid)) {
            try CommandMethod.reserve.request(from: long.span.bytes)
        }
        let batch = block(1, block(CommandMethod.reserve.field, long))
        let requests = try SessionCodec.batchRequests(from: batch.span.bytes)
        #expect(throws: invalid) { try requests.first?.request.get() }
    }

    /// Covers malformed commands, and valid ones after a protobuf group, which only the generated decoder can skip.
    @Test(arguments: [([UInt8](), [0xFF as UInt8]), ([0x7B, 0x7C], [])])
    func `a message with too many commands is rejected for its count, whatever they contain`(
        start: [UInt8],
        command: [UInt8]
    ) {
        let count = APILimits.commandsPerMessageMax + 1
        let bytes = start + Array(repeating: block(1, command), count: count).joined()
        let violation = FieldViolation(field: "commands", description: "must be at most 16384")
        let problem = Problem(InvalidRequest(violations: [violation]))
        #expect(throws: problem) { try SessionCodec.batchRequests(from: bytes.span.bytes) }
        #expect(throws: problem) { try SessionCodec.sessionRequests(from: bytes.span.bytes) }
    }

    @Test func `a valid message is decoded from its full bytes, not from the truncated copy`()
        throws
    {
        var hold = reserve(lines: 1_000)
        let later = ProtoReserveRequest.with { $0.ttlMs = 2_000 }.wireBytes
        // For a field that isn't repeated, the last value wins.
        let bytes = hold.wireBytes + Array(repeating: later, count: 2_000).joined() + [0x30, 7]
        #expect(shortened(bytes) != nil)
        hold.ttlMs = 7
        let read = try CommandMethod.reserve.request(from: bytes.span.bytes)
        #expect(try read.request == IncomingRequest(hold).request)
    }

    @Test func `a corrupted message that is decodable stays decodable after truncation`() {
        var random = SplitMix(seed: 5)
        let sound = batched(reserve(lines: 1_100)).wireBytes
        var decoded = 0
        for _ in 0..<40 {
            var bytes = sound
            // Corrupts either the length prefixes at the start, or any byte of the part that is kept.
            let end = Bool.random(using: &random) ? 16 : bytes.count / 2
            bytes[.random(in: 0..<end, using: &random)] = .random(in: 0...255, using: &random)
            guard let short = shortened(bytes), (try? ProtoCommand(serializedBytes: bytes)) != nil
            else { continue }
            decoded += 1
            #expect(throws: Never.self) { try ProtoCommand(serializedBytes: short) }
        }
        #expect(decoded > 10)
    }

    private func block(_ field: UInt8, _ content: [UInt8]) -> [UInt8] {
        [UInt8](capacity: content.count + 16) { $0.append(field: field, bytes: content) }
    }
}
