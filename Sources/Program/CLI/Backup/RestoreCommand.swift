import ArgumentParser
import Backup
import CLIArguments
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerDatabase
import Node
import ProcessSupport
import Raft
import Threads

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Create the first node of a new cluster from a backup.",
        discussion: """
            The new cluster has everything up to the backup's position, including request ids and open reservations, \
            and nothing that was written later. It has a new cluster id, which you pass to its nodes when you start \
            them. Add further nodes as usual, with 'estoque node start --join' and 'estoque cluster add'.

            Given a directory, the command restores the newest backup and then applies the log entries that nodes \
            have archived there since. To stop before a mistake, use --to-position or --until. The requests that this \
            leaves out are listed in left-out.jsonl in --data, for 'estoque resend'. Erasures of customers are \
            never left out. Volumes are copied from the folder 'volumes' beside the backup.

            Example: estoque restore ledger.backup --data /var/lib/estoque --id n1 --peer-address 10.0.0.1:7001
            """
    )

    @Argument(
        help: "The backup, or a directory of backups; - is standard input.",
        completion: .file()
    )
    var file: String

    @Option(help: "The new node's data directory. It must be empty or not exist yet.")
    var data: String

    @Option(
        help: ArgumentHelp(
            "The directory of archived log entries, if they are not in the backup directory.",
            valueName: "directory"
        )
    )
    var archive: String?

    @Option(help: ArgumentHelp("Restore up to and including this position.", valueName: "position"))
    var toPosition: UInt64?

    @Option(
        help: ArgumentHelp("Restore only the writes before this time.", valueName: "time"),
        transform: TimeArgument.parsed
    )
    var until: TimeArgument?

    @Option(
        help: ArgumentHelp(
            "Where the node will keep its volumes, if it is started with --volumes (default: in --data).",
            valueName: "directory"
        )
    )
    var volumes: String?

    @OptionGroup var node: BootstrapOptions

    private var goal: ArchiveReplay.Goal {
        if let toPosition { return .position(toPosition) }
        return until.map { .before($0.time) } ?? .end
    }

    private var archived: BackupFolder? { BackupFolder(archive ?? file) }

    func validate() throws {
        guard toPosition == nil || until == nil else {
            throw ValidationError("use either --to-position or --until, not both")
        }
        if let volumes, BackupFolder(volumes) == nil {
            throw ValidationError("--volumes \(volumes) is not a directory")
        }
        guard archived == nil else { return }
        if let archive { throw ValidationError("--archive \(archive) is not a directory") }
        guard case .end = goal else {
            throw ValidationError(
                "--to-position and --until need archived entries: name a backup directory, or use --archive"
            )
        }
    }

    func run() async throws {
        PrivateFiles.restrictNewFiles()
        let cluster = try node.cluster()
        if let note = until?.note { Terminal.err(note) }
        let path = try BackupFolder(file).map(generation) ?? file
        let backup = try BackupFile(path)
        if backup.label.isUnconfirmed { Terminal.err(BackupLabel.unconfirmedNote) }
        let target = try RestoreTarget(data)
        do {
            let report = try await restore(backup, at: path, into: target.directory, as: cluster)
            try target.finish()
            report.print(as: node.output)
        } catch {
            target.abandon()
            throw error as? CommandFailure ?? CommandFailure("could not create \(data): \(error)")
        }
    }

    private func restore(
        _ backup: BackupFile,
        at path: String,
        into directory: DataDirectory,
        as cluster: ClusterBootstrap
    ) async throws -> Report {
        let label = backup.label
        try backup.unpack(to: directory.database)
        let database = DatabaseFile(path: directory.database, cluster: label.cluster)
        let replay = try replay(after: label, into: database)
        let list = "\(data)/left-out.jsonl"
        let erasures = replay?.remainingErasures() ?? []
        let leftOut =
            try replay.map {
                try LeftOutRequest.write($0, after: database, erasures: erasures, to: list)
            } ?? 0
        try database.repeatErasures(erasures)
        let restoredPosition = replay?.reached.rawValue ?? label.position
        let position = try cluster.found(in: directory)

        let reader = try DatabaseFile(path: directory.database, cluster: cluster.id.description)
            .openSnapshotReader()
        let time = try reader.header().ledger.logTime.text
        let source = BackupVolumes(
            try reader.sealedVolumes(),
            of: label,
            on: VolumeArchive(beside: path)
        )
        let volumeArchive =
            volumes.map(VolumeArchive.init(directory:)) ?? VolumeArchive(beside: directory.database)
        let inventory = try await restore(source, of: label, to: volumeArchive)

        var notes = [
            """
            Everything up to position \(restoredPosition) is in \(data). The last restored write was at \(time). \
            Later writes are lost, except those that store agents resend. New positions begin after \(position).
            """
        ]
        if leftOut > 0 {
            notes.append(
                "Requests left out: \(leftOut), listed in \(list). See: estoque resend --help"
            )
        }
        if !erasures.isEmpty {
            notes.append("Later erasures of customers, which were repeated: \(erasures.count).")
        }
        if replay?.ownCount ?? 0 == 0 {
            notes.append(
                """
                Without an archive, erasures of customers after the backup are undone. Erase those customers again.
                """
            )
        }
        if let foreign = replay?.foreignCount, foreign > 0 {
            notes.append(
                "Archive files of other clusters or ledgers, which were ignored: \(foreign)."
            )
        }
        notes += inventory.notes(
            in: volumeArchive.directory,
            remedy:
                "Copy the files there from a node or a backup directory; the node may be running."
        )
        var settings = StartSettings(
            hasRoles: try label.hadRoles || reader.hasGrants(),
            hasTLS: label.hadTLS,
            volumes: volumes
        )
        // A directory given with --archive may be a temporary download, so don't suggest archiving there.
        if archive == nil, replay?.ownCount ?? 0 > 0 { settings.archive = file }
        let json: JSONValue = [
            "restoredPosition": .number(restoredPosition), "restoredTime": .string(time),
            "leftOut": .number(UInt64(leftOut)),
            "erasuresRepeated": .number(UInt64(erasures.count)),
        ]
        return settings.report(
            starting: cluster,
            in: data,
            json: json + inventory.json,
            notes: notes
        )
    }

    /// Copies the volumes that the node's directory lacks, and records those that the old node had dropped.
    private func restore(
        _ source: BackupVolumes,
        of label: BackupLabel,
        to volumeArchive: VolumeArchive
    ) async throws -> BackupVolumes.Inventory {
        volumeArchive.assign(to: label.ledger)
        var names = try volumeArchive.names()
        for volume in source.sealed where !names.contains(volume.name) {
            if try await volumeArchive.copy(volume, from: source.volumeArchive) {
                names.insert(volume.name)
            }
        }
        let inventory = source.inventory { names.contains($0.name) }
        try volumeArchive.drop(through: inventory.droppedThrough)
        return inventory
    }

    /// Returns the path of the newest backup in `folder` that contains nothing after `--to-position` or `--until`.
    private func generation(in folder: BackupFolder) throws -> String {
        let all = try folder.generations()
        let origins = Set(all.compactMap(\.origin) + (try archived?.segments() ?? []).map(\.origin))
        guard origins.count <= 1 else {
            let choices = origins.map { origin in
                "\(origin), with \(all.last { $0.origin == origin }?.name ?? "no backup")"
            }
            throw CommandFailure(
                """
                \(file) has files of several clusters or ledgers: \(choices.sorted().joined(separator: "; ")). Name \
                the backup file that you want, and pass the directory with --archive
                """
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
                    ? """
                    \(file) has no backups that 'estoque backup create' added to it. Name a backup file, and pass \
                    the directory with --archive
                    """
                    : "even the oldest backup in \(file) is later than --to-position or --until: \(all[0].name)"
            )
        }
        return folder.path(of: newest.name)
    }

    /// Applies the archived log entries up to `--to-position` or `--until`.
    ///
    /// Returns nil if there is no archive.
    private func replay(
        after label: BackupLabel,
        into database: DatabaseFile
    ) throws -> ArchiveReplay? {
        guard let archived else { return nil }
        let isTooLate =
            switch goal {
            case .end: false
            case .position(let last): label.position > last
            case .before(let time): try database.verifyImmutable().ledger.logTime >= time
            }
        guard !isTooLate else {
            throw CommandFailure(
                "the backup is later than --to-position or --until. Use an older backup"
            )
        }
        var replay = try ArchiveReplay(archived, after: label)
        try replay.apply(to: database, until: goal)
        return replay
    }
}
