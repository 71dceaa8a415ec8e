import Foundation
import Raft
import TestSupport
import Testing

@testable import Node

struct DiskMarkTests {
    @Test func `rule 27: a log that ends before what had settled in it has forgotten`() {
        let remembered = DiskMark(starts: 1, lot: 5, settled: 40)
        var marks = DiskMarks()
        for lot: UInt64 in [5, 6] { marks.countStart(of: "n1", lot: lot) }
        #expect(marks.hasForgotten(remembered, of: "n1", last: 39))
        #expect(!marks.hasForgotten(remembered, of: "n1", last: 40))
    }

    @Test func `a disk is in order for those who remember none of its starts, or one long ago`() {
        var marks = DiskMarks()
        for lot in 1...UInt64(DiskMarks.lotsMax + 2) {
            marks.countStart(of: "n1", lot: lot)
            #expect(!marks.hasForgotten(DiskMark(), of: "n1", last: 0))
            #expect(!marks.hasForgotten(DiskMark(starts: 1, lot: 1), of: "n1", last: 0))
        }
    }

    @Test func `rule 27: a copy is told from its original once that has started again`() throws {
        let folder = try TemporaryDirectory()
        func start() throws -> DiskMarks {
            try DiskMarks(starting: "n1", in: DataDirectory(path: folder.path))
        }
        var remembered = try start()["n1"]
        func hasForgotten(_ marks: DiskMarks) -> Bool {
            marks.hasForgotten(remembered, of: "n1", last: 0)
        }
        let file = URL(filePath: folder.path("marks"))
        let copy = try Data(contentsOf: file)
        let second = try start()
        #expect(!hasForgotten(second))
        remembered.advance(to: second["n1"])
        #expect(!hasForgotten(second))
        for _ in 1...20 { #expect(!hasForgotten(try start())) }

        try copy.write(to: file)
        let rewound = try start()
        // What it says of itself makes nobody forget.
        remembered.advance(to: rewound["n1"])
        #expect(hasForgotten(rewound))
        for _ in 1...20 { #expect(hasForgotten(try start())) }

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
