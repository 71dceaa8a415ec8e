import ArgumentParser

struct ClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Show the status of the nodes, and grow, shrink or repair the cluster.",
        discussion: """
            The cluster keeps serving while its members change. It usually has three or five voters. Learners have \
            all data and serve reads, but have no vote. Only one change runs at a time, and every change of voters \
            uses joint consensus, so two majorities can never decide independently. The name of a removed node can't \
            be reused.

            You can send a change to any node (--node), which forwards it to the leader.

            Exit codes: 0 done, 1 refused or given up, 2 invalid usage, 69 no answer or timed out.
            """,
        subcommands: [
            ClusterInit.self, ClusterStatus.self, ClusterVerify.self, ClusterAdd.self,
            ClusterRemove.self,
            ClusterReplace.self,
            ClusterPromote.self, ClusterDemote.self, ClusterTransferLeader.self,
        ]
    )
}
