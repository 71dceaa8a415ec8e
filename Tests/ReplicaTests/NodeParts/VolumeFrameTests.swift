import LedgerDatabase
import TestSupport
import Testing

@testable import Node
@testable import Replica

struct VolumeFrameTests {
    @Test
    func `a corrupted volume frame fails to decode or re-encodes to the same bytes`() {
        var random = SplitMix(seed: 14)
        let volume = Volume(rows: 7...90, checksum: 0xFEED_F00D)
        for frame in [
            VolumeFrame(kind: .request, volume: volume, offset: 0),
            VolumeFrame(kind: .chunk, volume: volume, offset: 1 << 40, chunk: [1, 2, 3]),
        ] {
            var bytes: [UInt8] = []
            frame.encode(into: &bytes)
            #expect(VolumeFrame(decoding: bytes.span.bytes) == frame)
            for _ in 0..<2_000 {
                var spoilt =
                    random.once(in: 4)
                    ? Array(bytes.prefix(random.pick(Array(1..<bytes.count)))) : bytes
                spoilt[random.pick(Array(spoilt.indices))] = random.next()
                guard let read = VolumeFrame(decoding: spoilt.span.bytes) else { continue }
                var again: [UInt8] = []
                read.encode(into: &again)
                #expect(again == spoilt)
            }
        }
    }
}
