import NIOCore
import Replica

/// The admin requests that the core has not answered yet.
final class PendingAdminRequests {
    private unowned let node: NodeLoop
    private var completions: [AdminToken: (AdminResult) -> Void] = [:]
    private var lastToken: UInt64 = 0

    init(_ node: NodeLoop) { self.node = node }

    func submit(
        _ request: AdminRequest,
        deadline: NIODeadline,
        _ done: @escaping (AdminResult) -> Void
    ) {
        guard !node.isStopped, !node.reporter.isOutside else { return done(.noLeader) }
        lastToken += 1
        let token = AdminToken(rawValue: lastToken)
        completions[token] = done
        node.step(.administer(token, request, deadline: node.instant(of: deadline)))
    }

    func performEffects() {
        guard !node.effects.admin.isEmpty else { return }
        // Publish the status before replying, so that an accepted change is already visible in it.
        node.reporter.publishStatus()
        for (token, result) in node.effects.admin {
            completions.removeValue(forKey: token)?(result)
        }
    }

    func failAll() {
        let waiting = completions.sorted { $0.key.rawValue < $1.key.rawValue }
        completions = [:]
        for (_, done) in waiting { done(.unknown) }
    }
}
