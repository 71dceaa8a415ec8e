package import LedgerAPI
import ProcessSupport
import Synchronization
package import SystemPackage
import Threads

/// Compresses a backup's chunks on the client's event loop, so that a slow disk applies backpressure.
package final class BackupReceiver: Sendable {
    private struct State {
        let output: FileDescriptor
        var writer: BackupWriter?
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

    package var hasBegun: Bool { state.withLock { $0.writer != nil } }

    /// Writes one message of the backup stream.
    ///
    /// Returns false, which stops the stream, if writing fails.
    package func take(_ message: ProtoBackupResponse) -> Bool {
        state.withLock { state in
            do {
                switch message.event {
                case .begun(let description):
                    // Lower the thread's priority, because compression uses a whole core, often on a node's machine.
                    PlatformThread.set(.modest)
                    var label = BackupLabel(description, isUnconfirmed: isUnconfirmed)
                    label.droppedThrough = droppedThrough
                    state.writer = try BackupWriter(label, to: state.output)
                case .piece(let bytes): try state.writer?.add(Array(bytes))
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
            guard let writer = state.writer else {
                throw CommandFailure("the node sent no backup")
            }
            try writer.finish()
            return writer.label
        }
    }
}
