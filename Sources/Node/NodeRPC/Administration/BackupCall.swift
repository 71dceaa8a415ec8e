import Foundation
import GRPCWire
import Ledger
import LedgerAPI
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft
import SwiftProtobuf

extension LedgerServices {
    func registerBackup(_ queries: any LedgerQueryService, in router: inout GRPCRouter) {
        router.method { (request: ProtoBackupRequest, call) in
            auditTransfer("backup", in: call)
            BackupCall(services: self, call: call).start(
                queries,
                request.withoutQuorum ? .stale : .linearizable
            )
        }
        router.method { (request: ProtoReadVolumeRequest, call) throws(InvalidRequest) in
            // A reversed range names no volume, and gets the same reply as any volume that the node lacks.
            let rows = request.firstRow...max(request.firstRow, request.lastRow)
            if request.offset == 0 {
                auditor(of: call)(
                    "volume requested",
                    ["volume.rows": "\(rows.lowerBound)-\(rows.upperBound)"]
                )
            }
            queries.readVolume(
                Volume(rows: rows, checksum: request.checksum),
                at: Int(clamping: request.offset),
                deadline: deadline(of: call)
            ) { [handle = call.handle] result in
                let bytes = result.mapError(problem).map { chunk in
                    ProtoReadVolumeResponse.with { if let chunk { $0.chunk = Data(chunk) } }
                        .wireBytes
                }
                handle.run { $0.end(with: bytes) }
            }
        }
    }
}

/// Streams one backup to a gRPC client, requesting each chunk only when the connection is writable.
///
/// An instance is confined to its connection's event loop.
private final class BackupCall {
    private let services: LedgerServices
    private let call: GRPCServerCall
    private var run: (any BackupRun)?
    /// Whether the next chunk should be requested as soon as the connection is writable.
    private var isDue = false
    private var isOver = false

    init(services: LedgerServices, call: GRPCServerCall) {
        self.services = services
        self.call = call
    }

    func start(_ queries: any LedgerQueryService, _ consistency: Consistency) {
        // This closure keeps the `BackupCall` alive until the call ends.
        call.onEvent = { [self] event in
            switch event {
            case .writable: requestChunkIfDue()
            case .draining:
                end()
                call.fail(GRPCStatus(.notReady(retryDelay: services.limits.retryDelay)))
            case .cancelled: end()
            case .message, .requestsEnded: break
            }
        }
        let bound = NIOLoopBound(self, eventLoop: call.handle.eventLoop)
        run = queries.backup(consistency, deadline: services.deadline(of: call)) {
            [handle = call.handle, services] event in
            // Encode here, on the backup's thread, to spare the event loop.
            let message = Message(event, services)
            handle.run { _ in bound.value.take(message) }
        }
        if isOver { end() }
    }

    /// Cancels and releases the backup, because the node starts no other backup while this one is retained.
    private func end() {
        isOver = true
        run?.cancel()
        run = nil
    }

    private enum Message: Sendable {
        case some(ByteBuffer, isLast: Bool)
        case failure(Problem)

        init(_ event: BackupEvent, _ services: LedgerServices) {
            var response = ProtoBackupResponse()
            switch event {
            case .begun(let description):
                let status = services.node.status
                response.begun.position = description.position.rawValue
                response.begun.digest = description.digest.description
                response.begun.byteCount = description.byteCount
                response.begun.checksum = description.checksum
                response.begun.clusterID = status.cluster
                response.begun.nodeID = status.id.name
                response.begun.ledgerID = status.ledger?.description ?? ""
                response.begun.roles = services.authorizer != nil
                response.begun.tls = status.ports.certificatesEnd != nil
                self = .some(ByteBuffer(bytes: response.wireBytes), isLast: false)
            case .chunk(let bytes, let isLast):
                response.piece = Data(bytes)
                self = .some(ByteBuffer(bytes: response.wireBytes), isLast: isLast)
            case .failed(.read(.overloaded)):
                var problem = services.problem(ReadFailure.overloaded)
                problem.message =
                    "\(services.node.status.id) runs one backup at a time; wait, or use another node"
                self = .failure(problem)
            case .failed(let failure):
                self = .failure(services.problem(failure))
            }
        }
    }

    private func take(_ message: Message) {
        switch message {
        case .failure(let problem):
            end()
            call.fail(GRPCStatus(problem))
        case .some(let bytes, isLast: true):
            end()
            call.respond(bytes)
        case .some(let bytes, isLast: false):
            call.send(bytes)
            isDue = true
            requestChunkIfDue()
        }
    }

    private func requestChunkIfDue() {
        guard isDue, call.isWritable else { return }
        isDue = false
        run?.next()
    }
}
