import ArgumentParser
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import Testing

@testable import CLI
@testable import CLIOutput
@testable import ImportExport
@testable import ProcessSupport

@Suite struct `Command line output` {
    @Test func `table columns are as wide as their widest cell, and numbers are right-aligned`() {
        var table = Table(("NAME", .left), ("COUNT", .right), ("LAST", .left))
        table.add("tea", "7", "x")
        table.add("long name", "123456", "")
        #expect(
            table.rendered(colour: false) == """
                NAME        COUNT  LAST
                tea             7  x
                long name  123456
                """
        )
    }

    @Test
    func `a table has colour only when requested, and escape codes in the data are neutralized`() {
        var table = Table(("A", .left))
        table.add(Table.Cell("\u{1B}[31mred", .bad))
        #expect(!table.rendered(colour: false).contains("\u{1B}"))
        #expect(table.rendered(colour: true).contains("\u{1B}[31m\u{FFFD}[31mred\u{1B}[0m"))
    }

    @Test func `JSON output keeps its key order and escapes special characters`() {
        let json: JSONValue = [
            "z": .string("a\"b\\c\n\u{01}é\u{9B}"), "a": [.null, .bool(true), .integer(-5)],
            "n": .number(nil as UInt64?),
        ]
        #expect(
            json.rendered
                == #"{"z":"a\"b\\c\n\u0001é\u009b","a":[null,true,-5],"n":null}"#
        )
    }

    @Test func `a refusal for insufficient stock lists every line that is short`() {
        let shortages = [
            Shortage(
                sku: SKU(unchecked: "tea"),
                location: LocationID(unchecked: "s1"),
                requested: 4,
                available: 2
            ),
            Shortage(
                sku: SKU(unchecked: "mug"),
                location: LocationID(unchecked: "s2"),
                requested: 1,
                available: 0
            ),
        ]
        let refusal = Refusal.insufficientStock(shortages)
        let error = EstoqueError(
            Problem(refusal),
            refused: Answer(
                position: Position(7),
                logTime: LogTime(microseconds: 1),
                outcome: .refused(refusal)
            )
        )
        let failure = CommandFailure(error)
        #expect(
            failure.description
                == "refused: INSUFFICIENT_STOCK: tea at s1: asked 4, available 2; "
                + "mug at s2: asked 1, available 0"
        )
        #expect(!failure.isUnavailable)
        #expect(
            failure.json.rendered == """
                {"outcome":"refused","reason":"INSUFFICIENT_STOCK","message":"\(error.message)","lines":[\
                {"sku":"tea","location":"s1","requested":4,"available":2},\
                {"sku":"mug","location":"s2","requested":1,"available":0}],\
                "position":7,"logTime":"1970-01-01T00:00:00.000Z","replayed":false,"validated":false}
                """
        )
    }

    @Test func `a failure is printed as JSON only when the output format is JSON`() async {
        for format in OutputFormat.allCases {
            let failure = await #expect(throws: CommandFailure.self) {
                try await format.reportingFailures { throw CommandFailure("failed") }
            }
            #expect(failure?.printsJSON == (format == .json))
            let ofFile = await #expect(throws: CommandFailure.self) {
                try await ImportItems.parse(["/dev/null", "--output", format.rawValue]).run()
            }
            #expect(ofFile?.printsJSON == (format == .json))
        }
    }

    @Test func `an error with an unknown outcome tells the user to retry with the request id`() {
        let error = EstoqueError(
            Problem(code: .deadlineExceeded, reason: .outcomeUnknown, message: "no answer"),
            isOutcomeUnknown: true,
            requestID: RequestID(unchecked: "r-1")
        )
        let failure = CommandFailure(error)
        #expect(failure.isUnavailable)
        #expect(failure.description.contains("--request-id r-1"))
    }

    @Test(
        arguments: [
            (0, 100, "[                              ]   0 %  0 lines  0/s"),
            (50, 100, "[###############               ]  50 %  500 lines  100/s  0:05 left"),
            (100, 100, "[##############################] 100 %  500 lines  100/s"),
            (50, nil, "500 lines  100/s"),
        ] as [(Int, Int?, String)]
    )
    func `the progress line shows the rate, and the time left if the file's size is known`(
        bytes: Int,
        total: Int?,
        text: String
    ) {
        let lines = bytes == 0 ? 0 : 500
        #expect(
            ProgressLine.text(bytes: bytes, total: total, lines: lines, elapsed: .seconds(5))
                == text
        )
    }
}
