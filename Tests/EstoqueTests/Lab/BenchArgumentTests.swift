import ArgumentParser
import Testing

@testable import CLIArguments
@testable import Lab

@Suite struct BenchArgumentTests {
    @Test(arguments: [
        ("500ms", Duration.milliseconds(500)), ("5s", .seconds(5)), ("5", .seconds(5)),
        ("2m", .seconds(120)), ("1h", .seconds(3_600)), ("0s", .zero),
    ])
    func `a bench duration is parsed with its unit, and a bare number means seconds`(
        text: String,
        expected: Duration
    ) {
        #expect(DurationArgument(argument: text)?.duration == expected)
    }

    @Test(arguments: ["", "s", "5 s", "-5s", "1.5s", "5d", "9223372036854775807h", "٥s"])
    func `a malformed bench duration is refused`(text: String) {
        #expect(DurationArgument(argument: text) == nil)
    }

    @Test(arguments: [Duration.milliseconds(500), .seconds(5), .seconds(90)])
    func `a bench duration survives a round trip through its text`(duration: Duration) {
        let text = DurationArgument(duration).description
        #expect(DurationArgument(argument: text)?.duration == duration)
    }

    @Test(arguments: [
        (["--clients", "0"], "--clients"), (["--clients", "10001"], "--clients"),
        (["--mode", "batch", "--batch", "0"], "--batch"),
        (["--mode", "batch", "--batch", "8193"], "--batch"),
        (["--batch", "4"], "--batch requires"), (["--skus", "0"], "--skus"),
        (["--mode", "batch", "--batch", "8192", "--clients", "100"], "--clients times --batch"),
        (["--locations", "1001"], "--locations"),
        (["--skus", "100000", "--locations", "10"], "--skus times --locations"),
        (["--connections", "4001"], "--connections"), (["--duration", "0s"], "--duration"),
        (["--duration", "301s"], "--duration"), (["--local", "0"], "--local"),
        (["--local", "6"], "--local"), (["--local", "3", "--node", "a:1"], "not both"),
        (["--node", "a"], "HOST:PORT"), (["--node", "a:1,"], "HOST:PORT"),
        (["--node", "a:1", "--data", "x"], "--data"), (["--mode", "stream"], "stream"),
        (["--output", "xml"], "xml"), (["--rate", "0"], "--rate"), (["--rate", "x"], "--rate"),
    ])
    func `an invalid flag of bench is named in the error`(
        arguments: [String],
        problem: String
    ) throws {
        do {
            _ = try BenchCommand.parse(arguments)
            Issue.record("\(arguments) should be refused")
        } catch {
            #expect(BenchCommand.exitCode(for: error) == .validationFailure)
            #expect(BenchCommand.fullMessage(for: error).contains(problem))
        }
    }

    @Test func `bench divides --rate among its clients to get their send interval`() throws {
        #expect(try BenchCommand.parse([]).plan().sendInterval == .zero)
        let unary = try BenchCommand.parse(["--rate", "1000", "--clients", "50"]).plan()
        #expect(unary.sendInterval == .milliseconds(50))
        let batch = try BenchCommand.parse([
            "--rate", "1000", "--mode", "batch", "--clients", "2", "--batch", "25",
        ]).plan()
        #expect(batch.sendInterval == .milliseconds(50))
    }

    @Test func `each bench mode has its own default load, which flags override`() throws {
        let unary = try BenchCommand.parse([]).plan()
        #expect(unary.mode == .unary)
        #expect(unary.clients == 64 && unary.batch == 1 && unary.connections == 1)
        let batch = try BenchCommand.parse(["--mode", "batch"]).plan()
        #expect(batch.clients == 4 && batch.batch == 64)
        let many = try BenchCommand.parse(["--clients", "1001"]).plan()
        #expect(many.connections == 2)
        let parsed = try BenchCommand.parse([
            "--mode", "batch", "--batch", "8", "--clients", "2", "--hot", "--duration", "2s",
        ]).plan()
        #expect(parsed.batch == 8 && parsed.clients == 2 && parsed.isHot)
        #expect(parsed.duration == .seconds(2))
    }

    @Test(arguments: [
        (["--nodes", "0"], "--nodes"), (["--nodes", "6"], "--nodes"),
        (["--duration", "1s"], "--duration"), (["--duration", "25h"], "--duration"),
        (["--duration", "soon"], "--duration"),
    ])
    func `an invalid flag of demo is named in the error`(arguments: [String], problem: String) {
        do {
            _ = try DemoCommand.parse(arguments)
            Issue.record("\(arguments) should be refused")
        } catch {
            #expect(DemoCommand.exitCode(for: error) == .validationFailure)
            #expect(DemoCommand.fullMessage(for: error).contains(problem))
        }
    }
}
