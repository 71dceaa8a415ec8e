import ArgumentParser
import LedgerClient

struct ClusterAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a node, which becomes a voter automatically once it has caught up.",
        discussion: """
            Start the new node first. Give it some members that it can reach, and the cluster id that 'estoque \
            cluster status' shows:

              estoque node start --join --cluster-id ID \\
                --members n1=10.0.0.1:7001,n2=10.0.0.2:7001 \\
                --id n4 --data /var/lib/estoque --peer-address 10.0.0.4:7001 \\
                --rpc-address 10.0.0.4:7011 --http-address 10.0.0.4:7021

            Then add the node, with its peer address. It joins as a learner and copies the ledger while the cluster \
            keeps serving. Once it has caught up it becomes a voter, unless you pass --learner. If it makes no \
            progress, the leader gives up and it stays a learner: fix the cause, then run 'estoque cluster promote'. \
            The name of a former member can't be reused.

            If the address was wrong, run the command again with the right one: a learner that does not answer gets \
            the new address.

            Example: estoque cluster add n4=10.0.0.4:7001
            """
    )

    @Argument(
        help: ArgumentHelp(
            "The new node's name, and the address at which the other nodes reach it.",
            valueName: "id=host:port"
        ),
        transform: MemberArgument.withAddress
    )
    var member: MemberArgument

    @Flag(help: "Keep the node as a learner, which has all data and serves reads but has no vote.")
    var learner = false

    @OptionGroup var options: AdminOptions

    func run() async throws {
        try await options.run(
            .change(.add(member.node, at: member.address ?? "", asLearner: learner))
        )
    }
}

struct ClusterRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a node permanently. If it is the leader, it hands over leadership.",
        discussion: """
            A voter is removed by joint consensus, so no acknowledged write is lost. The change is refused if too few \
            of the remaining voters are up. Afterwards, stop the node and delete its data; its name can't be reused. \
            Removing a node that is still joining cancels the join. If that node never connected, and the leader has \
            not changed since it was added, its name stays free.

            To replace a dead node, use 'estoque cluster replace', which adds and removes in one step.

            Example: estoque cluster remove n2
            """
    )

    @Argument(help: "The member to remove.", transform: MemberArgument.name)
    var node: String

    @OptionGroup var options: AdminOptions

    func run() async throws { try await options.run(.change(.remove(node))) }
}

struct ClusterReplace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace a voter with a new node in one step. The old voter may be down.",
        discussion: """
            Start the new node with --join first, as for 'estoque cluster add'. It joins as a learner and copies the \
            ledger. Once it has caught up, it replaces the old voter in a single change, so the number of voters \
            stays the same throughout. If the new node is already a learner, you can omit its address. If the address \
            was wrong, run the command again with the right one.

            Example: estoque cluster replace n2 n4=10.0.0.4:7001
            """
    )

    @Argument(help: "The voter to remove permanently.", transform: MemberArgument.name)
    var old: String

    @Argument(
        help: ArgumentHelp(
            "The new node's name, and the address at which the other nodes reach it. For a learner, the name is enough.",
            valueName: "id=host:port"
        ),
        transform: MemberArgument.init
    )
    var new: MemberArgument

    @OptionGroup var options: AdminOptions

    func validate() throws {
        guard old != new.node else {
            throw ValidationError(
                "a node can't replace itself: give the new node a name that has not been used before"
            )
        }
    }

    func run() async throws {
        try await options.run(.change(.replace(old, with: new.node, at: new.address)))
    }
}

struct ClusterPromote: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make a learner a voter, as soon as it has caught up.",
        discussion: """
            Use this for a learner that was added with --learner, or that did not catch up when it was added.

            Example: estoque cluster promote n4
            """
    )

    @Argument(help: "The learner to promote.", transform: MemberArgument.name)
    var node: String

    @OptionGroup var options: AdminOptions

    func run() async throws { try await options.run(.change(.promote(node))) }
}

struct ClusterDemote: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demote",
        abstract:
            "Make a voter a learner, which has all data and serves reads but has no vote.",
        discussion: """
            The change is refused if too few of the remaining voters are up. If the node is the leader, it hands over \
            leadership.

            Example: estoque cluster demote n2
            """
    )

    @Argument(help: "The voter to demote.", transform: MemberArgument.name)
    var node: String

    @OptionGroup var options: AdminOptions

    func run() async throws { try await options.run(.change(.demote(node))) }
}

struct ClusterTransferLeader: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer-leader",
        abstract:
            "Make another voter the leader, for example before you stop the leader's machine.",
        discussion: """
            The leader pauses writes, brings the other voter up to date, and asks it to take over. Writes wait for at \
            most one election timeout: if the other voter hasn't taken over by then, the old leader continues. \
            Without a name, the most up-to-date voter is chosen.

            Example: estoque cluster transfer-leader n3
            """
    )

    @Argument(help: "The voter that should become the leader.", transform: MemberArgument.name)
    var node: String?

    @OptionGroup var options: AdminOptions

    func run() async throws { try await options.run(.transfer(to: node)) }
}
