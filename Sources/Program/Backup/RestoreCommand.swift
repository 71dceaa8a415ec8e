import ArgumentParser
import Foundation
import Ledger
import LedgerStore
import Raft
import RaftLog
import RaftTransport
import Replica

/// The verb `restore`.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Make the first node of a new cluster out of a backup.",
        discussion: """
            The new cluster has everything up to the backup's position, requests' ids and open reservations among it, \
            and nothing that was written later. It has a new id, which its nodes are started with; further nodes \
            join it as always ('estoque node start --join', 'estoque cluster add').

            Of a directory the newest backup is taken, and the entries that nodes have archived there since: all of \
            them, or those before somebody's mistake. What that leaves out is listed in left-out.jsonl in --data.

            Example: estoque restore ledger.backup --data /var/lib/estoque --id n1 --peer-address 10.0.0.1:7001
            """
    )

    @Argument(
        help: "The backup, or a directory of backups; - is standard input.",
        completion: .file()
    )
    var file: String

    @Option(name: .long, help: "The node's data directory; it must be empty, or not be there.")
    var data: String

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Archived entries, where they aren't beside the backup's generations.",
            valueName: "directory"
        )
    )
    var archive: String?

    @Option(name: .long, help: ArgumentHelp("Nothing behind this position.", valueName: "position"))
    var toPosition: UInt64?

    @Option(
        name: .long,
        help: ArgumentHelp("Nothing from this time on.", valueName: "time"),
        transform: GivenTime.parsed
    )
    var until: GivenTime?

    @OptionGroup var node: FoundingOptions

    private var goal: ArchiveReplay.Goal {
        if let toPosition { return .position(toPosition) }
        return until.map { .before($0.time) } ?? .end
    }

    private var archived: BackupFolder? { BackupFolder(archive ?? file) }

    func validate() throws {
        guard toPosition == nil || until == nil else {
            throw ValidationError("either --to-position or --until, not both")
        }
        guard archived == nil else { return }
        if let archive { throw ValidationError("--archive \(archive) is no directory") }
        guard case .end = goal else {
            throw ValidationError(
                "--to-position and --until need archived entries: a directory, or --archive"
            )
        }
    }

    func run() async throws {
        let cluster = try node.cluster()
        let directory = DataDirectory(path: data)
        if let note = until?.note { Terminal.err(note) }
        let backup = try BackupFile(try BackupFolder(file).map(generation) ?? file)
        if backup.label.isUnconfirmed { Terminal.err(BackupLabel.unconfirmedNote) }
        try make(directory)
        let files = PosixFileSystem()
        do {
            try files.replace(directory.restoring, in: data, with: [])
            try backup.unpack(to: directory.database)
            let list = "\(data)/left-out.jsonl"
            let (kept, leftOut) = try replay(after: backup.label, in: directory, listingIn: list)
            let position = try cluster.found(in: directory)
            try FileManager.default.removeItem(atPath: directory.restoring)
            try files.syncDirectory(data)
            var note = """
                Everything up to position \(kept) is in \(data); what was written later is lost. \
                New positions begin after \(position).
                """
            if leftOut > 0 { note += " Requests left out: \(leftOut), listed in \(list)." }
            let json: JSONValue = [
                "restoredPosition": .number(kept), "leftOut": .number(UInt64(leftOut)),
            ]
            node.report(cluster, data: data, json: json, note: note)
        } catch {
            // Half a node helps nobody, and keeps the next attempt out. The directory was empty.
            for name in (try? FileManager.default.contentsOfDirectory(atPath: data)) ?? [] {
                try? FileManager.default.removeItem(atPath: "\(data)/\(name)")
            }
            throw error as? CommandFailure ?? CommandFailure("\(data) can't be made: \(error)")
        }
    }

    /// The path of the newest one that has nothing beyond the goal.
    private func generation(in folder: BackupFolder) throws -> String {
        let all = try folder.generations()
        let clusters = Set(all.map(\.cluster) + (try archived?.pieces() ?? []).map(\.cluster))
        guard clusters.count <= 1 else {
            throw CommandFailure(
                "\(file) has files of several clusters (\(clusters.sorted().joined(separator: ", "))); name the backup that is meant, and the directory with --archive"
            )
        }
        let fitting = all.filter { generation in
            switch goal {
            case .end: true
            case .position(let last): generation.position <= last
            case .before(let time): generation.isWhole(before: time)
            }
        }
        guard let newest = fitting.max(by: { $0.position < $1.position }) else {
            throw CommandFailure(
                all.isEmpty
                    ? "\(file) has no generations of backups; name a backup, and the directory with --archive"
                    : "the oldest backup in \(file) is later than that: \(all[0].name)"
            )
        }
        return folder.path(of: newest.name)
    }

    private func replay(
        after label: BackupLabel,
        in directory: DataDirectory,
        listingIn list: String
    ) throws -> (kept: UInt64, leftOut: Int) {
        guard let archived else { return (label.position, 0) }
        let store = StoreFile(path: directory.database, cluster: label.cluster)
        let isTooLate =
            switch goal {
            case .end: false
            case .position(let last): label.position > last
            case .before(let time): try store.verifyImmutable().ledger.logTime >= time
            }
        guard !isTooLate else {
            throw CommandFailure("the backup is later than that already; take an older one")
        }
        var replay = try ArchiveReplay(archived, after: label)
        try replay.apply(to: store, until: goal)
        return (replay.reached.rawValue, try replay.listLeftOut(in: list))
    }

    private func make(_ directory: DataDirectory) throws {
        guard !FileManager.default.fileExists(atPath: directory.restoring) else {
            throw CommandFailure("\(data) can't be used: \(DataDirectory.unfinishedRestore)")
        }
        do {
            try FileManager.default.createDirectory(
                atPath: data,
                withIntermediateDirectories: true
            )
            guard try FileManager.default.contentsOfDirectory(atPath: data).isEmpty else {
                throw CommandFailure(
                    "\(data) holds something; a backup is restored into an empty directory"
                )
            }
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            throw CommandFailure("\(data) can't be made: \(error.localizedDescription)")
        }
    }
}

/// The one node of a new cluster.
struct FoundingOptions: ParsableArguments {
    @Option(name: .long, help: "The node's name, such as n1.")
    var id: String

    @Option(name: .long, help: "HOST:PORT on which other nodes will reach it.")
    var peerAddress: String

    @Option(name: .long, help: "table for people, json for programs.")
    var output: OutputFormat = .table

    func cluster() throws -> NewCluster {
        guard let node = NodeID(id) else { throw ValidationError("--id \(id) is no node's name") }
        guard let address = PeerAddress(peerAddress) else {
            throw ValidationError("--peer-address \(peerAddress) is not HOST:PORT")
        }
        return NewCluster(node: node, address: address)
    }

    /// Tells how to go on.
    func report(_ cluster: NewCluster, data: String, json: JSONValue, note: String) {
        let member = "\(cluster.node)=\(cluster.address)"
        let start = """
            estoque node start --id \(cluster.node) --data \(data) --cluster-id \(cluster.id) \
            --members \(member) --peer-address \(cluster.address)
            """
        let identity: JSONValue = ["clusterId": .string(cluster.id.description)]
        let how = "Start it with the new cluster's id, and with its other addresses as always:"
        Report(json: identity + json, tables: [], notes: [note, how, start]).print(as: output)
    }
}
