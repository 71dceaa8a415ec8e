import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    func registerWatch(_ queries: any LedgerQueryService, in router: inout GRPCRouter) {
        router.method { (request: ProtoWatchChangesRequest, call) throws(InvalidRequest) in
            let start =
                request.fromNow
                ? node.status.applied : Position(request.afterPosition)
            let location = try optionalLocation(request.locationID)
            WatchCall(services: self, queries: queries, call: call, location).start(after: start)
        }
    }
}

/// Streams changes to one gRPC client, confined to the connection's event loop.
///
/// The next changes are requested only when the connection is writable, so a slow client delays only its own stream.
private final class WatchCall {
    private let services: LedgerServices
    private let queries: any LedgerQueryService
    private let call: GRPCServerCall
    private let handle: GRPCServerCallHandle
    /// The location whose changes are streamed; nil means all changes.
    private let location: LocationID?
    private var cursor = ChangeCursor.sequence(0)
    private var isRequestInFlight = false
    private var isOver = false
    private let begun = NIODeadline.now()

    private static let rowsPerMessage = 500
    /// The interval at which an idle stream sends an empty message.
    private static let idle = TimeAmount.seconds(1)
    /// The longest interval between empty messages on a stream for one location, of which a chain has thousands.
    ///
    /// The interval starts at `idle` and grows with the stream's age, because an agent's mirror isn't complete until
    /// its new stream has passed the position of the last page that it loaded.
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
        // This closure keeps the `WatchCall` alive until the call ends.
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
        let (viewer, naming) = (services.viewer(of: call), services.naming(for: call))
        queries.changes(
            after: cursor,
            of: location,
            limit: Self.rowsPerMessage,
            timeout: timeout
        ) { [handle, services] result in
            // Encode here, on the reader thread, to spare the event loop.
            let message = result.mapError(services.problem).map {
                Message(
                    bytes: naming($0.shown(to: viewer)).wireBytes(at: services.node),
                    next: $0.next,
                    viewer: viewer
                )
            }
            let deliver: @Sendable () -> Void = { handle.run { _ in bound.value.take(message) } }
            // One item edit goes to every store, so deliver changes in the background. An empty batch carries a
            // staleness bound, so it must be sent at once.
            guard case .success(let batch) = result, !batch.changes.isEmpty else {
                return deliver()
            }
            services.node.runBackgroundTask(deliver)
        }
    }

    private struct Message: Sendable {
        let bytes: ByteBuffer
        let next: UInt64
        /// The grant that decided which recipients the message shows.
        let viewer: AccessGrant?
    }

    private func take(_ result: Result<Message, Problem>) {
        isRequestInFlight = false
        guard !isOver else { return }
        switch result {
        case .failure(let problem):
            isOver = true
            call.fail(GRPCStatus(problem))
        case .success(let message):
            // Authorize again, so that a revocation also ends open streams.
            if let refusal = services.admit(call) {
                isOver = true
                call.fail(refusal)
                return
            }
            // If the grant changed during the wait, the message may show recipients that the caller can't see now.
            guard message.viewer == services.viewer(of: call) else { return requestChanges() }
            cursor = .sequence(message.next)
            call.send(message.bytes)
            requestChanges()
        }
    }
}

extension ChangeBatch {
    /// Encodes the batch as a `WatchChangesResponse`.
    ///
    /// Concatenated protobuf messages merge into one. So each entry is encoded once, as a message of its own, and all
    /// subscribers share those bytes.
    fileprivate func wireBytes(at node: any LedgerNode) -> ByteBuffer {
        let measures = node.measures
        var bytes = ByteBuffer()
        for change in changes {
            bytes.writeBytes(
                change.encoded { entry in
                    let message = measures.labelled(ProtoJournalEntry(entry) { measures[$0] })
                    return ProtoWatchChangesResponse.with { $0.entries = [message] }.wireBytes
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
