import ArgumentParser
import ConnectSupport
import LedgerClient
import ProcessSupport
import Shops
import StoreSources

struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check the settings, and that the cluster, the stores and the shops answer.",
        discussion: "The command books nothing and calls no webhook."
    )

    @OptionGroup var file: SettingsOption

    @Flag(help: "Check only the file, and contact nothing.")
    var offline = false

    func run() async throws {
        let settings = try file.read()
        Terminal.out("ok      \(file.config)")
        guard !offline else { return }
        let client = settings.cluster.client()
        var checks = CheckList()
        await checks.run("cluster") { _ = try await client.locations(PageRequest(size: 1)) }
        if !settings.webhooks.isEmpty || settings.servesFeeds {
            await checks.run("the right to read the journal and lists") {
                _ = try await client.history(HistoryQuestion(.all, pageSize: 1))
            }
        }
        for store in settings.stores {
            await checks.run(store.name) { try await store.check() }
        }
        for shop in settings.shops {
            await checks.run("shop \(shop.name)") {
                try await shop.check { Terminal.out("        \(Printable.text($0))") }
            }
        }

        await client.close()
        guard checks.failures == 0 else {
            throw CommandFailure("\(checks.failures) of the checks failed")
        }
    }
}

/// Runs checks one after another, and prints a line for each.
struct CheckList {
    private(set) var failures = 0

    mutating func run(_ name: String, _ check: () async throws -> Void) async {
        do {
            try await check()
            Terminal.out("ok      \(name)")
        } catch {
            failures += 1
            Terminal.out("FAILED  \(name): \(Printable.text("\(error)"))")
        }
    }
}
