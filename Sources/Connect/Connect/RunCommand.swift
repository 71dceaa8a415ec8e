import ArgumentParser
import ConnectSupport
import Feeds
import Foundation
import HTTPCommon
import HTTPSupport
import LedgerClient
import Logging
import NIOCore
import NIOPosix
import ProcessSupport
import ServiceLifecycle
import Shops
import StoreSources
import UnixSignals
import Webhooks

struct RunCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run the stores, shops, webhooks and feeds of the settings, until stopped."
    )

    @OptionGroup var file: SettingsOption

    func run() async throws {
        let settings = try file.read()
        let logger = Logger(label: "estoque-connect") { _ in
            LineLogHandler(level: settings.logLevel)
        }
        try lockDataDirectory(settings.data)

        var cluster = settings.cluster
        // Webhooks take one message of a change stream at a time, so a node shouldn't send far ahead.
        cluster.options.aheadBytesMax = 65_535
        let client = cluster.client()
        var components = try await settings.webhooks.components(
            client: client,
            nodes: cluster.nodes,
            data: settings.data,
            logger: logger
        )
        if settings.servesFeeds {
            components.append(FeedServer(client: client, cluster: cluster, logger: logger))
        }
        components += try StoreComponent.all(settings.stores, logger: logger) as [any Component]
        for shop in settings.shops {
            components.append(try await ShopComponent(shop, logger: logger))
        }

        let server = HTTPListener(
            ConnectResponder(components: components, hosts: settings.hosts),
            host: settings.listen.host,
            port: settings.listen.port,
            limits: ListenerLimits(),
            prepareChannel: nil,
            eventLoopGroup: MultiThreadedEventLoopGroup.singleton
        ) { logger.notice("connector started", metadata: ["http.address": "\($0)"]) }
        let group = ServiceGroup(
            services: components + [ServerService(server: server, address: settings.listen)],
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: logger
        )
        do {
            try await group.run()
        } catch {
            throw CommandFailure("the connector stopped: \(error)")
        }
        await client.close()
    }

    /// Creates the directory, and locks it until the process ends.
    private func lockDataDirectory(_ path: String) throws {
        try? FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o750]
        )
        let lock = open("\(path)/lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o640)
        guard lock >= 0 else {
            let cause = String(cString: strerror(errno))
            throw CommandFailure("the data directory \(path) can't be written: \(cause)")
        }
        guard flock(lock, LOCK_EX | LOCK_NB) == 0 else {
            throw CommandFailure(
                "another connector uses \(path): stop it, or give this one its own data directory"
            )
        }
    }
}

private struct ServerService: Service {
    let server: HTTPListener
    let address: NodeAddress

    func run() async throws {
        do {
            try await server.run()
        } catch let error as IOError {
            throw CommandFailure("can't listen on \(address): \(error). Change the setting listen")
        }
    }
}
