import ArgumentParser
import CLIArguments

/// The options shared by all commands that change the cluster's members or its leader.
struct AdminOptions: ParsableArguments {
    @OptionGroup var connection: ConnectionOptions

    @Flag(
        name: .customLong("no-wait"),
        help: "Start the change and return at once. 'estoque cluster status' shows its progress."
    )
    var isNotAwaited = false

    /// The default for `--timeout`.
    ///
    /// It is generous because a new node may need long to catch up, and the leader gives up on a node that makes no
    /// progress anyway.
    private static let limitDefault = Duration.seconds(600)

    /// Runs the task, shows its progress, and prints the result.
    ///
    /// Throws if the task failed.
    func run(_ task: AdminTask) async throws {
        let result = try await connection.withClusterAdmin { admin in
            var run = AdminRun(
                task: task,
                admin: admin,
                limit: connection.chosenTimeout ?? Self.limitDefault,
                isWaiting: !isNotAwaited,
                progress: ChangeProgress.suiting(connection.output)
            )
            return await run.run()
        }
        try result.finish(as: connection.output)
    }
}
