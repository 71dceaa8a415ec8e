import Foundation
import Raft
import TestSupport
import Testing

@testable import Replica

struct DiskMarkTests {
    @Test func `rule 27: a log that ends before what had settled in it has forgotten`() {
        let remembered = DiskMark(starts: 1, lot: 5, settled: 40)
        #expect(DiskMark(starts: 2).hasForgotten(remembered, last: 39))
        #expect(!DiskMark(starts: 2).hasForgotten(remembered, last: 40))
    }

    @Test func `rule 27: a copy is told from its original once that has started again`() throws {
        let folder = try TemporaryDirectory()
        func start() throws -> DiskMark {
            try DiskMarks(starting: "n1", in: DataDirectory(path: folder.path))["n1"]
        }
        var remembered = try start()
        let file = URL(filePath: folder.path("marks"))
        let copy = try Data(contentsOf: file)
        let second = try start()
        #expect(!second.hasForgotten(remembered, last: 0))
        remembered.advance(to: second)
        #expect(!second.hasForgotten(remembered, last: 0))

        try copy.write(to: file)
        let rewound = try start()
        // What it says of itself makes nobody forget.
        remembered.advance(to: rewound)
        #expect(rewound.hasForgotten(remembered, last: 0))

        try copy.dropLast().write(to: file)
        #expect(throws: NodeStartError.self) { try start() }
    }

    @Test func `a frame of marks is read as it was written, or refused`() {
        let frame = MarksFrame(
            own: DiskMark(starts: 1, lot: .max, settled: 3),
            yours: DiskMark(starts: 4, lot: 5, settled: 6),
            version: "0.1+g7"
        )
        var bytes: [UInt8] = []
        frame.encode(into: &bytes)
        func read(_ bytes: [UInt8]) -> MarksFrame? { MarksFrame(decoding: bytes.span.bytes) }
        #expect(read(bytes) == frame)
        for place in bytes.indices {
            var damaged = bytes
            damaged[place] ^= 0xFF
            #expect(read(damaged) != frame)
            #expect(read(Array(bytes[..<place])) == nil)
        }
    }
}
