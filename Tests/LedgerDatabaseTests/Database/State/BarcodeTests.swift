import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase

@Suite struct `A barcode belongs to only one item` {
    /// Moves a few barcodes between items, singly and in batches, while their rows are cached, committed or both.
    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func
        `a barcode that another item has is refused, whether that item is cached or only in SQLite`(
            seed: UInt64
        ) throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.itemsMax = 2
        var twin = try Twin(directory.database(limits: limits))
        var random = SplitMix(seed: seed)
        var owners: [Int: Int] = [:]
        var refusals = 0
        for step in 1...300 {
            var (next, isTaken, commands) = (owners, false, [Command]())
            for _ in 0...step % 2 {
                let (item, code) = (
                    Int.random(in: 1...4, using: &random), Int.random(in: 1...7, using: &random)
                )
                var edit = UpsertItem(sku: SKU(unchecked: "i\(item)"), title: "")
                edit.barcodes = [String(repeating: "0", count: step % 3) + "1234567\(code)"]
                commands.append(edit.command)
                isTaken = isTaken || next[code, default: item] != item
                next = next.filter { $0.value != item }
                next[code] = item
            }
            let command = commands.count == 1 ? commands[0] : .batch(Batch(commands: commands))
            let request = Request(
                id: RequestID(unchecked: "r\(step)"),
                actor: Actor(unchecked: "t"),
                command: command
            )
            try twin.apply(.request(request, stamp: LogTime(microseconds: 1)))
            let isRefused =
                if case .refused = twin.log.last?.applied.answer?.outcome { true } else { false }
            #expect(isRefused == isTaken)
            if isTaken { refusals += 1 } else { owners = next }
            if step % 7 == 0 { try twin.settle() }
        }
        try twin.settle()
        #expect((30...270).contains(refusals))
        #expect(try twin.file.openReader().digest() == twin.memory.digest())
    }
}
