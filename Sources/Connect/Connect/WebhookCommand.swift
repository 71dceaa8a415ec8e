import ArgumentParser
import CLIArguments
import CLIOutput
import ConnectSupport
import JSON
import Ledger
import ProcessSupport
import Webhooks

struct WebhookCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook",
        abstract: "Set up an endpoint, and deal with its failures.",
        subcommands: [Secret.self, Test.self, Failures.self, Replay.self]
    )

    /// The arguments that select one endpoint.
    struct Selection: ParsableArguments {
        @Argument(help: "The webhook's name in the settings.")
        var name: String

        @OptionGroup var file: SettingsOption

        func webhook() throws -> (Webhook, ClusterSettings) {
            let settings = try file.read()
            guard let webhook = settings.webhooks.first(where: { $0.name == name }) else {
                let names = settings.webhooks.map(\.name).joined(separator: ", ")
                throw ValidationError(
                    "\(file.config) has no webhook '\(Printable.text(name))'"
                        + (names.isEmpty ? "" : "; it has \(names)")
                )
            }
            return (Webhook(webhook, data: settings.data), settings.cluster)
        }
    }

    struct Secret: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Print a new signing secret.")

        func run() { Terminal.out(SigningSecret.generate()) }
    }

    struct Test: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Send one signed event of the type webhook.test."
        )

        @OptionGroup var selection: Selection

        func run() async throws {
            let (webhook, _) = try selection.webhook()
            do {
                try await webhook.sendTestEvent()
            } catch {
                throw CommandFailure("\(error)")
            }
            Terminal.out("The endpoint accepted the test event.")
        }
    }

    struct Failures: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the event that is being retried, and those that were set aside."
        )

        @OptionGroup var selection: Selection

        @Option(help: "The output format: table for people, json for programs.")
        var output: OutputFormat = .table

        func run() async throws {
            let failures = try await selection.webhook().0.failures()
            let rows: [JSONValue] = failures.map {
                [
                    "id": .string($0.id), "type": .string($0.type), "since": .string($0.since.text),
                    "attempts": .integer($0.attempts), "setAside": .bool($0.isSetAside),
                    "cause": .string($0.cause),
                ]
            }
            let table = Table(
                of: failures,
                .left("EVENT") { Table.Cell($0.id) },
                .left("TYPE") { Table.Cell($0.type) },
                .left("SINCE") { Table.Cell($0.since.text) },
                .right("ATTEMPTS") { "\($0.attempts)" },
                .left("STATE") { $0.isSetAside ? "set aside" : "retrying" },
                .left("CAUSE") { Table.Cell($0.cause) }
            )
            Report(
                json: ["failures": .array(rows)],
                tables: failures.isEmpty ? [] : [table],
                notes: failures.isEmpty ? ["No event has failed."] : []
            ).print(as: output)
        }
    }

    struct Replay: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Send the events that were set aside, or a part of the journal again.",
            discussion: "Events keep their ids. The running connector's progress doesn't change."
        )

        @OptionGroup var selection: Selection

        @Option(
            help: ArgumentHelp(
                "Send the stock, order and price events from after this position until now.",
                valueName: "position"
            ),
            transform: Arguments.position
        )
        var after: Position?

        func run() async throws {
            let (webhook, cluster) = try selection.webhook()
            let count =
                if let after {
                    try await webhook.replay(after: after, from: cluster)
                } else {
                    try await webhook.replayFailures()
                }
            Terminal.out("Sent \(count) \(count == 1 ? "event" : "events").")
        }
    }
}
