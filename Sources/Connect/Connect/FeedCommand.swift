import ArgumentParser
import ConnectSupport
import Feeds
import ProcessSupport
import SystemPackage

struct FeedCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "feed",
        abstract: "Write Google's local inventory feed, or the stock list, to a file."
    )

    @Argument(help: "The feed to write.")
    var feed: Feed

    @Argument(help: "The file, which is replaced only by a complete feed; - is standard output.")
    var path: String

    @OptionGroup var file: SettingsOption

    func run() async throws {
        let cluster = try file.read().cluster
        let output = try AtomicFile(path)
        let leftOut = try await cluster.withClient { client in
            try await feed.write(from: client) { try output.descriptor.writeAll($0.utf8) }
        }
        try output.finish()
        guard leftOut > 0 else { return }
        Terminal.err("Rows left out because Google accepts no SKU over 50 characters: \(leftOut)")
    }
}

extension Feed: ExpressibleByArgument {}
