import Foundation
import Ledger
import LedgerAPI
import LedgerClient
import TestSupport
import Testing

@testable import Backup
@testable import CLI

struct ResendTests {
    private static let line = Data(
        """
        {"position":8121,"time":"2027-01-04T10:00:00Z","kind":"sell","request":{"requestId":"r1","actor":"ana",\
        "lines":[{"sku":"tea","locationId":"porto","quantity":"2"}]}}
        """.utf8
    )

    @Test func `a line of left-out.jsonl is parsed back into the request that it describes`() throws
    {
        let leftOut = try LeftOutRequest(line: Self.line)
        #expect(leftOut.position == 8121 && !leftOut.wasRefused && !leftOut.isFromAgent)
        let (kind, json) = try leftOut.request.described()
        #expect(kind == "sell" && json.contains(#""quantity":"2""#) && json.contains(#""r1""#))
        #expect(try CommandMethod.sell.request(json: json) == leftOut.request)
    }

    @Test func `changes of orders are resent with all their options`() throws {
        let (order, porto) = (ReservationID(unchecked: "o"), LocationID(unchecked: "porto"))
        let lines = [StockLine(sku: SKU(unchecked: "tea"), location: porto, quantity: 1)]
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "c"))
        let ttl = Milliseconds(60_000)
        let commands: [Command] = [
            .reserve(
                Reserve(reservation: order, owner: owner, lines: lines, ttl: ttl, mayRequest: true)
            ),
            .release(Release(reservation: order, waitsForStore: true)),
            .release(Release(reservation: order, force: true)),
            .moveOrder(
                MoveOrder(reservation: order, destination: porto, bringsGoods: true, force: true)
            ),
            .decideOrder(DecideOrder(reservation: order)),
            .reportMissing(ReportMissing(reservation: order, lines: lines)),
        ]
        for command in commands {
            let request = Request(
                id: .mint(),
                actor: Ledger.Actor(unchecked: "ana"),
                command: command
            )
            let (kind, json) = try request.described()
            let line = #"{"position":1,"kind":"\#(kind)","request":\#(json)}"#
            let leftOut = try LeftOutRequest(line: Data(line.utf8))
            #expect(leftOut.request == request && !leftOut.isFromAgent)
        }
    }

    @Test func `a corrupted line of left-out.jsonl is refused, or is still a valid request`() {
        var random = SplitMix(seed: 7)
        var refused = 0
        for _ in 0..<500 {
            var line = Self.line
            line[Int(random.next() % UInt64(line.count))] = UInt8(random.next() % 256)
            if let leftOut = try? LeftOutRequest(line: line) {
                #expect(leftOut.request.validate().isEmpty)
            } else {
                refused += 1
            }
        }
        #expect(refused > 250)
    }

    @Test func `a position set accepts single numbers and ranges, and refuses anything else`()
        throws
    {
        let set = try PositionSet("3, 7-9")
        #expect((1...10).filter(set.contains) == [3, 7, 8, 9])
        for text in ["", "3,", "9-7", "1-2-3", "-4", "x"] {
            #expect(throws: (any Error).self, "\(text)") { try PositionSet(text) }
        }
    }
}
