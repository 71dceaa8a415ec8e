import GRPCWire
public import Ledger
package import LedgerAPI
import NIOCore
import SwiftProtobuf
import Synchronization

/// Server-streaming calls, each served by one node.
extension EstoqueClient {
    /// Streams the journal's changes in order.
    ///
    /// It runs until `onChanges` returns false, the task is cancelled or the stream breaks. To resume, call it again,
    /// on any node, with the last position that `onChanges` received.
    /// - Parameters:
    ///   - position: The last position that the caller has seen, or nil to start from now.
    ///   - location: Limits the changes to items and to this location, with its stock and offers.
    ///     Positions advance even if nothing matches. Nil delivers every change.
    ///   - node: The node to stream from. If nil, the client picks one, and switches to another when
    ///     that node's state becomes several seconds stale.
    ///   - onChanges: Receives a batch of entries (empty for a heartbeat) and the position to resume
    ///     after. Returns whether to continue.
    /// - Throws: The error that ended the stream.
    public func watch(
        after position: Position?,
        of location: LocationID? = nil,
        at node: NodeAddress? = nil,
        onChanges: @escaping @Sendable ([JournalEntry], Position) -> Bool
    ) async throws(EstoqueError) {
        let reached = Mutex(position)
        while true {
            do {
                return try await follow(
                    after: reached.withLock { $0 },
                    of: location,
                    at: node,
                    staysWhenStale: node != nil,
                    staysWhenLeft: true
                ) { entries, position in
                    reached.withLock { $0 = position }
                    return onChanges(entries, position)
                }
            } catch {
                guard error.reason == .stale else { throw error }
            }
        }
    }

    /// Runs a single change stream, for callers that reconnect by themselves.
    ///
    /// Unless `staysWhenStale` is set, it fails if the node's state becomes stale and another node is known. Unless
    /// `staysWhenLeft` is set, it returns normally once the client has left the node, so that the caller can resume
    /// without a second connection.
    package func follow(
        after position: Position?,
        of location: LocationID? = nil,
        at node: NodeAddress? = nil,
        staysWhenStale: Bool = false,
        staysWhenLeft: Bool = false,
        onChanges: @escaping @Sendable ([JournalEntry], Position) -> Bool
    ) async throws(EstoqueError) {
        var query = ProtoWatchChangesRequest()
        query.afterPosition = position?.rawValue ?? 0
        query.fromNow = position == nil
        query.locationID = location?.text ?? ""
        let mayLeave = !staysWhenStale && failover.nodes.count > 1
        let ageMax = failover.options.watchedAgeMax
        // Without a quorum every node is stale, so stay at least this long to avoid cycling through the nodes.
        let stayUntil = ContinuousClock.now + ageMax
        try await stream(query, of: node, staysThere: staysWhenLeft, isRepeatable: true) {
            message throws(Problem) in
            let entries = message.entries.compactMap(JournalEntry.init)
            guard onChanges(entries, Position(message.position)) else { return false }
            guard mayLeave, message.hasStamp, .now >= stayUntil else { return true }
            let age = message.stamp.hasStalenessMs ? message.stamp.stalenessMs : nil
            if let age, .milliseconds(age) < ageMax { return true }
            throw .stale(age: age.map { Milliseconds($0) }, retryDelay: Milliseconds(0))
        }
    }

    /// Returns the time since the last byte arrived from a node, or nil if there is no connection to it.
    package func silence(of node: NodeAddress) async -> Duration? {
        await failover.nodes.existingLink(to: node)?.silence()
    }

    /// Makes a node verify its whole ledger, and returns the report.
    package func verify(
        at node: NodeAddress,
        onProgress: @escaping @Sendable (ProtoVerifyProgress) -> Void
    ) async throws(EstoqueError) -> ProtoVerifyReport {
        let report = Mutex<ProtoVerifyReport?>(nil)
        try await stream(ProtoVerifyRequest(), of: node) { message in
            switch message.event {
            case .progress(let progress): onProgress(progress)
            case .report(let found): report.withLock { $0 = found }
            case nil: break
            }
            return true
        }
        guard let report = report.withLock({ $0 }) else {
            throw EstoqueError(.unreadableAnswer)
        }
        return report
    }

    /// Runs a server-streaming call on one node until `onMessage` returns false.
    ///
    /// Unless `staysThere` is set, it also returns normally once the client has left that node.
    package func stream<Query: MethodRequest>(
        _ query: Query,
        of node: NodeAddress? = nil,
        staysThere: Bool = true,
        isRepeatable: Bool = false,
        onMessage: @escaping @Sendable (Query.Response) throws(Problem) -> Bool
    ) async throws(EstoqueError) {
        let bytes = query.wireBytes
        let end: Result<Void, Problem>
        do throws(Failover.Failure) {
            end = try await failover.run(
                timeout: nil,
                at: node,
                isRepeatable: isRepeatable,
                isStream: true
            ) { link, _ in
                let attempt = await Self.stream(Query.path, bytes, over: link) {
                    (message: Query.Response) throws(Problem) in
                    try onMessage(message) && (staysThere || link.isUsable)
                }
                if case .done(.failure(let problem)) = attempt, RetryDecision(problem) == .elsewhere
                {
                    failover.nodes.passOver(link.address)
                }
                return attempt
            }
        } catch {
            throw EstoqueError(error.problem)
        }
        if case .failure(let problem) = end { throw EstoqueError(problem) }
    }

    private static func stream<Answer: Message & Sendable>(
        _ path: String,
        _ query: [UInt8],
        over link: NodeLink,
        _ onMessage: @escaping @Sendable (Answer) throws(Problem) -> Bool
    ) async -> Failover.Attempt<Result<Void, Problem>> {
        // The task may be cancelled before the call has started.
        let started = link.connection.eventLoop.makePromise(of: GRPCClientCallHandle.self)
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                link.connection.onLoop { connection in
                    let reader = StreamReader(onMessage) { continuation.resume(returning: $0) }
                    let call = connection.startCall(path) { reader.take($0) }
                    reader.call = call
                    started.succeed(call.handle)
                    call.send(ByteBuffer(bytes: query), end: true)
                }
            }
        } onCancel: {
            started.futureResult.whenSuccess { $0.onLoop.cancel() }
        }
    }
}

/// Reads one response stream, on its connection's event loop.
///
/// After the first message a failure isn't retried, because the same request to another node would deliver the stream
/// from its start again.
private final class StreamReader<Answer: Message & Sendable> {
    typealias Attempt = Failover.Attempt<Result<Void, Problem>>

    var call: GRPCClientCall?
    private let onMessage: (Answer) throws(Problem) -> Bool
    private var onEnd: ((Attempt) -> Void)?
    private var hasReceived = false

    init(
        _ onMessage: @escaping (Answer) throws(Problem) -> Bool,
        onEnd: @escaping (Attempt) -> Void
    ) {
        self.onMessage = onMessage
        self.onEnd = onEnd
    }

    func take(_ event: GRPCClientCallEvent) {
        switch event {
        case .initialMetadata, .writable: break
        case .message(let message):
            let bytes = message.readableBytesSpan.withUnsafeBytes { [UInt8]($0) }
            guard let answer = try? Answer(serializedBytes: bytes) else {
                return end(.failed(.unreadableAnswer))
            }
            hasReceived = true
            do {
                if try !onMessage(answer) { end(.done(.success(()))) }
            } catch {
                end(.done(.failure(error)))
            }
        case .finished(let reason):
            guard reason.status.code != .ok else { return end(.done(.success(()))) }
            let problem = Problem(reason)
            end(hasReceived ? .done(.failure(problem)) : .failed(problem))
        }
    }

    private func end(_ attempt: Attempt) {
        guard let onEnd else { return }
        self.onEnd = nil
        onEnd(attempt)
        call?.cancel()
        call = nil
    }
}
