import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    func registerWatch(_ queries: any LedgerQueryService, in router: inout GRPCRouter) {
        register(ServicePath.watchChanges, ProtoWatchChangesRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let start =
                request.fromNow
                ? node.status.applied : Position(request.afterPosition)
            let location = try optionalLocation(request.locationID)
            WatchCall(services: self, queries: queries, call: call, location).start(after: start)
        }
    }
}

/// One stream of changes, confined to its connection's loop: it asks for the next ones when the client
/// has taken the last, so that a slow client costs nothing but its own stream.
private final class WatchCall {
    private let services: LedgerServices
    private let queries: any LedgerQueryService
    private let call: GRPCServerCall
    private let handle: GRPCServerCallHandle
    /// Nil: everything is told.
    private let location: LocationID?
    private var cursor = ChangeCursor.sequence(0)
    private var isRequestInFlight = false
    private var isOver = false
    private let begun = NIODeadline.now()

    private static let rowsPerMessage = 500
    /// How often a client hears that nothing has changed.
    private static let idle = TimeAmount.seconds(1)
    /// The same for one location, since a chain has thousands that wait so.
    ///
    /// The pause grows to this with the stream's age: an agent's copy isn't complete before its new stream has passed the
    /// position of the last page.
    private static let idleAtLocation = TimeAmount.seconds(10)

    private var timeout: TimeAmount {
        location == nil ? Self.idle : min(max(Self.idle, .now() - begun), Self.idleAtLocation)
    }

    init(
        services: LedgerServices,
        queries: any LedgerQueryService,
        call: GRPCServerCall,
        _ location: LocationID?
    ) {
        self.services = services
        self.queries = queries
        self.call = call
        self.location = location
        handle = call.handle
    }

    func start(after position: Position) {
        cursor = .position(position)
        // The call keeps this alive while it lasts.
        call.onEvent = { [self] event in
            switch event {
            case .writable: requestChanges()
            case .draining:
                isOver = true
                call.fail(GRPCStatus(.notReady(retryDelay: services.limits.retryDelay)))
            case .cancelled: isOver = true
            case .message, .requestsEnded: break
            }
        }
        requestChanges()
    }

    private func requestChanges() {
        guard !isOver, !isRequestInFlight, call.isWritable else { return }
        isRequestInFlight = true
        let bound = NIOLoopBound(self, eventLoop: handle.eventLoop)
        queries.changes(
            after: cursor,
            of: location,
            limit: Self.rowsPerMessage,
            timeout: timeout
        ) { [handle, services] result in
            // Encoded here, on the reader's thread.
            let message = result.mapError(services.problem).map {
                Message(bytes: $0.wireBytes(at: services.node), next: $0.next)
            }
            let deliver: @Sendable () -> Void = { handle.run { _ in bound.value.take(message) } }
            // An edited item is news to every store. Without news there is an age, which must not wait.
            guard case .success(let batch) = result, !batch.changes.isEmpty else {
                return deliver()
            }
            services.node.runBackgroundTask(deliver)
        }
    }

    private struct Message: Sendable {
        let bytes: ByteBuffer
        let next: UInt64
    }

    private func take(_ result: Result<Message, Problem>) {
        isRequestInFlight = false
        guard !isOver else { return }
        switch result {
        case .failure(let problem):
            isOver = true
            call.fail(GRPCStatus(problem))
        case .success(let message):
            // What was taken from somebody is taken from open streams, too.
            if let refusal = services.authorizer == nil ? nil : services.admit(call) {
                isOver = true
                call.fail(refusal)
                return
            }
            cursor = .sequence(message.next)
            call.send(message.bytes)
            requestChanges()
        }
    }
}

extension ChangeBatch {
    /// The response that tells of them.
    ///
    /// Protobuf joins messages that are written one behind the other: each entry is in one of its own, which
    /// all who are told of it share.
    fileprivate func wireBytes(at node: any LedgerNode) -> ByteBuffer {
        var bytes = ByteBuffer()
        for change in changes {
            bytes.writeBytes(
                change.encoded { entry in
                    ProtoWatchChangesResponse.with { $0.entries = [ProtoJournalEntry(entry)] }
                        .wireBytes
                }
            )
        }
        var end = ProtoWatchChangesResponse.with { $0.position = position.rawValue }
        if changes.isEmpty {
            let status = node.status
            end.stamp = ProtoReadStamp(
                ReadStamp(
                    position: status.applied,
                    staleness: status.staleness,
                    node: status.id,
                    role: status.role
                )
            )
        }
        bytes.writeBytes(end.wireBytes)
        return bytes
    }
}
