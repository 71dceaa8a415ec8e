package import LedgerAPI
import ProcessSupport
import Synchronization
package import SystemPackage
import Threads

/// Packs what comes, on the client's loop: so nothing more comes than can be written.
package final class BackupReceiver: Sendable {
    private struct State {
        let output: FileDescriptor
        var packer: BackupPacker?
        var failure: (any Error)?
    }

    private let state: Mutex<State>
    private let isUnconfirmed: Bool
    private let droppedThrough: UInt64

    package init(_ output: FileDescriptor, isUnconfirmed: Bool, droppedThrough: UInt64) {
        state = Mutex(State(output: output))
        self.isUnconfirmed = isUnconfirmed
        self.droppedThrough = droppedThrough
    }

    package var hasBegun: Bool { state.withLock { $0.packer != nil } }

    /// False when it can't be written.
    package func take(_ message: ProtoBackupResponse) -> Bool {
        state.withLock { state in
            do {
                switch message.event {
                case .begun(let description):
                    // Packing takes a whole processor, often beside a node.
                    PlatformThread.set(.modest)
                    var label = BackupLabel(description, isUnconfirmed: isUnconfirmed)
                    label.droppedThrough = droppedThrough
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

    package func finish() throws -> BackupLabel {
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
