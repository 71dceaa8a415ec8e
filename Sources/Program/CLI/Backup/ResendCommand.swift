import ArgumentParser
import Backup
import CLIArguments
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

struct ResendCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resend",
        abstract: "Resend the requests that a restore left out.",
        discussion: """
            A restore to an earlier position or time lists the later requests in left-out.jsonl. This command sends \
            the chosen requests to the restored cluster, in their original order. Requests keep their ids, so running \
            the command twice applies nothing twice.

            Requests that the old cluster refused are skipped. So are the requests of store agents, because agents \
            resend theirs automatically. The exit code is 1 if the restored cluster refuses a request.

            Example: estoque resend /var/lib/estoque/left-out.jsonl --except 8121
            """
    )

    @Argument(
        help: "The file left-out.jsonl, or a file with some of its lines; - is standard input.",
        completion: .file()
    )
    var file: String

    @Option(
        help: ArgumentHelp("Send these positions, such as 8122,8130-8140.", valueName: "positions"),
        transform: PositionSet.init
    )
    var only: PositionSet?

    @Option(
        help: ArgumentHelp("Send all but these positions.", valueName: "positions"),
        transform: PositionSet.init
    )
    var except: PositionSet?

    @Flag(help: "Send every line of the file.")
    var all = false

    @Flag(help: "List what would be sent, and send nothing.")
    var dryRun = false

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard only != nil || except != nil || all else {
            throw ValidationError("choose the requests with --only, --except or --all")
        }
    }

    func run() async throws {
        let chosen = try chosenRequests()
        let (agents, others) = (chosen.filter(\.isFromAgent), chosen.filter { !$0.isFromAgent })
        let wanted = others.filter { !$0.wasRefused }
        let refusals = dryRun ? [] : try await send(wanted)
        let sent = dryRun ? 0 : wanted.count - refusals.count
        var notes =
            dryRun
            ? wanted.map { "Would send \($0.position): \(CommandMethod($0.request.command).kind)" }
            : refusals.map { "Refused \($0.position): \($0.reason)" }
        notes.append(
            """
            Applied: \(sent). Refused now: \(refusals.count). Skipped: \(others.count - wanted.count) that had been \
            refused, and \(agents.count) of store agents.
            """
        )
        let json: JSONValue = [
            "chosen": .array(wanted.map { .number($0.position) }),
            "applied": .number(UInt64(sent)),
            "skipped": .number(UInt64(chosen.count - wanted.count)),
            "refused": .array(
                refusals.map { ["position": .number($0.position), "message": .string($0.reason)] }
            ),
        ]
        Report(json: json, tables: [], notes: notes).print(as: connection.output)
        guard refusals.isEmpty else { throw CommandFailure("some requests were refused") }
    }

    /// Reads the whole file first, so that nothing is sent if a line or a position is wrong.
    private func chosenRequests() throws -> [LeftOutRequest] {
        let input = file == "-" ? .standardInput : FileHandle(forReadingAtPath: file)
        guard let input, let bytes = try? input.readToEnd() ?? Data() else {
            throw CommandFailure("\(file) doesn't exist, or this user has no permission to read it")
        }
        var requests: [LeftOutRequest] = []
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        for (index, line) in lines.enumerated() where line.contains(where: { $0 > 0x20 }) {
            do {
                requests.append(try LeftOutRequest(line: Data(line)))
            } catch {
                throw CommandFailure("\(file), line \(index + 1): \(error). Nothing was sent")
            }
        }
        // Without this check, a typo in --except would resend the very request that the restore was meant to undo.
        for range in (only?.ranges ?? []) + (except?.ranges ?? [])
        where !requests.contains(where: { range.contains($0.position) }) {
            let name = range.lowerBound == range.upperBound ? "" : " to \(range.upperBound)"
            throw CommandFailure(
                "\(file) has no request at position \(range.lowerBound)\(name). Nothing was sent"
            )
        }
        return requests.filter {
            only?.contains($0.position) != false && except?.contains($0.position) != true
        }
    }

    private func send(
        _ requests: [LeftOutRequest]
    ) async throws -> [(position: UInt64, reason: String)] {
        try await connection.withClient { client in
            var refusals: [(position: UInt64, reason: String)] = []
            for leftOut in requests {
                do throws(EstoqueError) {
                    _ = try await client.send(leftOut.request)
                } catch {
                    guard error.refused != nil else { throw error }
                    refusals.append((leftOut.position, "\(error)"))
                }
            }
            return refusals
        }
    }
}

/// Positions and ranges of positions, such as `8122,8130-8140`.
struct PositionSet: Sendable {
    let ranges: [ClosedRange<UInt64>]

    init(_ text: String) throws {
        ranges = try text.split(separator: ",", omittingEmptySubsequences: false).map { part in
            let ends = part.split(separator: "-", omittingEmptySubsequences: false)
                .map { UInt64($0.trimmingCharacters(in: .whitespaces)) }
            guard ends.count <= 2, let first = ends.first ?? nil, let last = ends.last ?? nil,
                first <= last
            else {
                throw ValidationError(
                    "'\(part)' is neither a position nor a range such as 8130-8140"
                )
            }
            return first...last
        }
    }

    func contains(_ position: UInt64) -> Bool { ranges.contains { $0.contains(position) } }
}
