import ArgumentParser
import Foundation
import Ledger
import LedgerAPI
import LedgerClient
import LedgerStore
import Replica
import Synchronization
import SystemPackage
import Threads

/// Takes a backup out of a node.
struct BackupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Write a backup into a file, or as a new generation into a directory.",
        discussion: """
            Any node can be asked, also a learner; it copies its database while it goes on working, and needs room \
            for that copy on its disk. Everything that was acknowledged before is in the backup. The file appears, \
            or replaces an old one, once it is whole.

            In a directory it gets a name of its own once it is proven, as 'estoque backup verify' does; backup.prom \
            there tells Prometheus of it.

            Example: estoque backup create ledger.backup --node 10.0.0.2:7002
            """
    )

    @Argument(help: "The file, or a directory; - is standard output.", completion: .file())
    var file: String

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Generations that stay in a directory; older ones go, with their archived entries (default: all).",
            valueName: "number"
        )
    )
    var keep: Int?

    @OptionGroup var source: LoneNodeOptions
    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard let keep else { return }
        guard keep > 0 else { throw ValidationError("--keep must be 1 at least") }
        guard BackupFolder(file) != nil else {
            throw ValidationError("--keep is for a directory, and there is none at \(file)")
        }
    }

    func run() async throws {
        let (path, label): (String, BackupLabel)
        do {
            if let folder = BackupFolder(file) {
                (path, label) = try await addGeneration(to: folder)
            } else {
                (path, label) = (file, try await write(to: file))
            }
        } catch let error as ImportFileError {
            throw CommandFailure("\(error)")
        }
        source.warn()
        let note =
            "Everything up to position \(label.position) is in \(path == file ? "the backup" : path)."
        guard file != "-" else { return Terminal.err(note) }
        Report(json: label.json + ["file": .string(path)], tables: [], notes: [note])
            .print(as: connection.output)
    }

    /// Nothing is deleted for a backup that isn't proven.
    private func addGeneration(to folder: BackupFolder) async throws -> (String, BackupLabel) {
        let draft = folder.path(of: "unproven-\(UUID().uuidString).backup")
        let label = try await write(to: draft)
        let report = try BackupFile(draft).check()
        guard report.violationCount == 0, report.digest.description == label.digest else {
            throw CommandFailure(
                "the books of \(label.node) are wrong; ask another node, and see: estoque backup verify \(draft)"
            )
        }
        let path = try folder.adopt(draft, label)
        if let keep { try folder.prune(label.cluster, keeping: keep) }
        return (path, label)
    }

    private func write(to path: String) async throws -> BackupLabel {
        let output = try FreshFile(path)
        let label =
            if let data = source.data {
                try StoppedNode(data: data).backUp(to: output.descriptor)
            } else {
                try await connection.withClient { try await fetch(from: $0, to: output) }
            }
        try output.finish()
        return label
    }

    /// Copies of two nodes differ in their pages, so one that breaks off can't be gone on with.
    private func fetch(
        from client: EstoqueClient,
        to output: FreshFile
    ) async throws -> BackupLabel {
        var request = ProtoBackupRequest()
        request.withoutQuorum = source.withoutQuorum
        var others = try connection.nodes().count - 1
        while true {
            // The stream itself has no deadline; this keeps to --timeout.
            _ = try await source.position(at: client)
            let receiver = BackupReceiver(output.descriptor, isUnconfirmed: source.withoutQuorum)
            do {
                try await client.stream(
                    ServicePath.backup,
                    request,
                    isRepeatable: true,
                    onMessage: receiver.take
                )
            } catch {
                guard error.code == .unavailable, others > 0, receiver.hasBegun, output.beginAnew()
                else { throw error }
                others -= 1
                Terminal.err("The backup broke off, and begins anew at another node.")
                continue
            }
            return try receiver.finish()
        }
    }
}

/// Packs what comes, on the client's loop: so nothing more comes than can be written.
private final class BackupReceiver: Sendable {
    private struct State {
        let output: FileDescriptor
        var packer: BackupPacker?
        var failure: (any Error)?
    }

    private let state: Mutex<State>
    private let isUnconfirmed: Bool

    init(_ output: FileDescriptor, isUnconfirmed: Bool) {
        state = Mutex(State(output: output))
        self.isUnconfirmed = isUnconfirmed
    }

    var hasBegun: Bool { state.withLock { $0.packer != nil } }

    /// False when it can't be written.
    func take(_ message: ProtoBackupResponse) -> Bool {
        state.withLock { state in
            do {
                switch message.event {
                case .begun(let description):
                    // Packing takes a whole processor, often beside a node.
                    PlatformThread.set(.modest)
                    let label = BackupLabel(description, isUnconfirmed: isUnconfirmed)
                    state.packer = try BackupPacker(label, to: state.output)
                case .piece(let bytes): try state.packer?.add(Array(bytes))
                case nil: break
                }
                return true
            } catch {
                state.failure = error
                return false
            }
        }
    }

    func finish() throws -> BackupLabel {
        try state.withLock { state in
            if let failure = state.failure {
                throw failure as? CommandFailure
                    ?? CommandFailure("the backup can't be written: \(failure)")
            }
            guard let packer = state.packer else {
                throw CommandFailure("the node sent no backup")
            }
            try packer.finish()
            return packer.label
        }
    }
}
