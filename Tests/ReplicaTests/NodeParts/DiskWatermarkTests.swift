import Foundation
import Raft
import TestSupport
import Testing

@testable import Node
@testable import Replica

struct DiskWatermarkTests {
    @Test func `rule 27: a log that is shorter than a peer remembers counts as rolled back`() {
        let remembered = DiskWatermark(starts: 1, startNonce: 5, settled: 40)
        var marks = DiskWatermarks()
        for startNonce: UInt64 in [5, 6] { marks.countStart(of: "n1", startNonce: startNonce) }
        #expect(marks.hasRolledBack(remembered, of: "n1", last: 39))
        #expect(!marks.hasRolledBack(remembered, of: "n1", last: 40))
    }

    @Test func `a peer that remembers no start of a node, or a very old one, reports no rollback`()
    {
        var marks = DiskWatermarks()
        for startNonce in 1...UInt64(DiskWatermarks.startNoncesMax + 2) {
            marks.countStart(of: "n1", startNonce: startNonce)
            #expect(!marks.hasRolledBack(DiskWatermark(), of: "n1", last: 0))
            #expect(
                !marks.hasRolledBack(DiskWatermark(starts: 1, startNonce: 1), of: "n1", last: 0)
            )
        }
    }

    @Test
    func `rule 27: an old copy of a data directory is detected if the original has run since`()
        throws
    {
        let folder = try TemporaryDirectory()
        func start() throws -> DiskWatermarks {
            try DiskWatermarks(starting: "n1", in: DataDirectory(path: folder.path))
        }
        var remembered = try start()["n1"]
        func hasRolledBack(_ marks: DiskWatermarks) -> Bool {
            marks.hasRolledBack(remembered, of: "n1", last: 0)
        }
        let file = URL(filePath: folder.path("marks"))
        let copy = try Data(contentsOf: file)
        let second = try start()
        #expect(!hasRolledBack(second))
        remembered.advance(to: second["n1"])
        #expect(!hasRolledBack(second))
        for _ in 1...20 { #expect(!hasRolledBack(try start())) }

        try copy.write(to: file)
        let rewound = try start()
        // The rolled-back node's own report does not erase what its peer remembers.
        remembered.advance(to: rewound["n1"])
        #expect(hasRolledBack(rewound))
        for _ in 1...20 { #expect(hasRolledBack(try start())) }

        try copy.dropLast().write(to: file)
        #expect(throws: NodeStartError.self) { try start() }
    }

    @Test func `a watermarks frame survives encoding, but not damage or truncation`() {
        let frame = WatermarksFrame(
            own: DiskWatermark(starts: 1, startNonce: .max, settled: 3),
            yours: DiskWatermark(starts: 4, startNonce: 5, settled: 6),
            version: "0.1+g7"
        )
        var bytes: [UInt8] = []
        frame.encode(into: &bytes)
        func read(_ bytes: [UInt8]) -> WatermarksFrame? {
            WatermarksFrame(decoding: bytes.span.bytes)
        }
        #expect(read(bytes) == frame)
        for place in bytes.indices {
            var damaged = bytes
            damaged[place] ^= 0xFF
            #expect(read(damaged) != frame)
            #expect(read(Array(bytes[..<place])) == nil)
        }
    }
}
