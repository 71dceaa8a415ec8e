import Ledger
import SwiftProtobuf
import TestSupport
import Testing

@testable import LedgerAPI

struct LongListTests {
    /// With a field behind its lines.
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

    @Test func `a list keeps one entry too many, and all else stays`() {
        let (long, short) = (reserve(lines: 3_000), reserve(lines: 1_001))
        #expect(shortened(long.wireBytes) == short.wireBytes)
        #expect(shortened(batched(long).wireBytes) == batched(short).wireBytes)
        #expect(shortened(long.wireBytes + [0x2A, 9]) == short.wireBytes + [0x2A, 9])
        #expect(shortened(short.wireBytes) == nil)
    }

    @Test func `a list that is too long is refused by name, and its end is not decoded`() throws {
        var long = reserve(lines: 3_000).wireBytes
        // A last line that is no message.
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

    /// Commands that can't be decoded, and sound ones behind a group, which only the generated messages know.
    @Test(arguments: [([UInt8](), [0xFF as UInt8]), ([0x7B, 0x7C], [])])
    func `too many commands are refused for their number`(start: [UInt8], command: [UInt8]) {
        let count = APILimits.commandsPerMessageMax + 1
        let bytes = start + Array(repeating: block(1, command), count: count).joined()
        let violation = FieldViolation(field: "commands", description: "must be at most 16384")
        let problem = Problem(InvalidRequest(violations: [violation]))
        #expect(throws: problem) { try SessionCodec.batchRequests(from: bytes.span.bytes) }
        #expect(throws: problem) { try SessionCodec.sessionRequests(from: bytes.span.bytes) }
    }

    @Test func `a message that is taken is read whole`() throws {
        var hold = reserve(lines: 1_000)
        let later = ProtoReserveRequest.with { $0.ttlMs = 2_000 }.wireBytes
        // Of a field that is no list the last counts.
        let bytes = hold.wireBytes + Array(repeating: later, count: 2_000).joined() + [0x30, 7]
        #expect(shortened(bytes) != nil)
        hold.ttlMs = 7
        let read = try CommandMethod.reserve.request(from: bytes.span.bytes)
        #expect(try read.request == IncomingRequest(hold).request)
    }

    @Test func `a damaged message that can be decoded still can when it is shortened`() {
        var random = SplitMix(seed: 5)
        let sound = batched(reserve(lines: 1_100)).wireBytes
        var decoded = 0
        for _ in 0..<40 {
            var bytes = sound
            // Where the lengths are, or anywhere in what is kept.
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
