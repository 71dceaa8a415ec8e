import CLIOutput
package import Foundation
package import Ledger
import LedgerAPI
package import LedgerDatabase
import ProcessSupport
import Raft
import SystemPackage

/// A line of `left-out.jsonl`: a request that the archive has, and that a restore did not apply.
package struct LeftOutRequest {
    package let position: UInt64
    package let request: Request
    /// Whether the old cluster refused the request.
    ///
    /// It is also false if that is unknown.
    package let wasRefused: Bool

    /// Whether the request is of a kind that agents and nodes send automatically, so it must not be resent here.
    ///
    /// Agents send registrations, facts and allotment requests again, in the epoch that the restored ledger
    /// gives them. Nodes recall allotments when they need them.
    package var isFromAgent: Bool {
        [.registerStore, .submitFacts, .grantAllotment, .recallAllotment]
            .contains(request.command.kind)
    }
}

extension LeftOutRequest {
    /// Reads a line as ``write(_:after:to:)`` writes it.
    package init(line: Data) throws {
        guard let fields = try? JSONSerialization.jsonObject(with: line) as? [String: Any],
            let position = fields["position"] as? UInt64, let kind = fields["kind"] as? String,
            let request = fields["request"] as? [String: Any]
        else { throw CommandFailure("it is not a JSON object with position, kind and request") }
        guard let method = CommandMethod.allCases.first(where: { $0.kind == kind }) else {
            throw CommandFailure("'\(kind)' is not a known kind of request")
        }
        let json = try JSONSerialization.data(withJSONObject: request)
        self.position = position
        self.request = try method.request(json: String(decoding: json, as: UTF8.self))
        wasRefused = fields["refused"] as? Bool ?? false
    }

    /// Writes a line for each request that a replay has not applied, and returns their number.
    ///
    /// The file has no recipient that one of `erasures` names.
    package static func write(
        _ replay: ArchiveReplay,
        after database: DatabaseFile,
        erasures: [Request],
        to path: String
    ) throws -> Int {
        guard replay.hasMore else { return 0 }
        let refused = try refusals(in: replay, after: database)
        let file = try AtomicFile(path, isPrivate: true)
        let erased = Set(erasures.flatMap(\.command.erasedOrders))
        var count = 0
        try replay.forEachRemaining { position, entry in
            guard case .request(var request, _) = entry.content, request.command.isListedIfLeftOut
            else { return }
            let wasRefused = refused.contains(position.rawValue)
            // A refused request made no order that an erasure could name, but it may be the same customer's.
            request.command = request.command.removingRecipients {
                erased.contains($0) || wasRefused && !erased.isEmpty
            }
            let (kind, json) = try request.described()
            let mark = wasRefused ? #""refused":true,"# : ""
            let line = """
                {"position":\(position),"time":"\(entry.stamp.text)","kind":"\(kind)",\(mark)"request":\(json)}

                """
            try file.descriptor.writeAll(line.utf8)
            count += 1
        }
        if count > 0 { try file.finish() }
        return count
    }

    /// Finds the positions of the requests that the old cluster refused, by applying the remaining entries to a scratch
    /// copy.
    ///
    /// The log holds requests, not answers. A sale that was refused for lack of stock never took place, but it might
    /// succeed if it were resent after the mistake before it has been undone.
    private static func refusals(
        in replay: ArchiveReplay,
        after database: DatabaseFile
    ) throws -> Set<UInt64> {
        try database.adopt { _ in }
        let scratch = DatabaseFile(path: database.path + ".scratch", cluster: database.cluster)
        defer {
            for path in [scratch.path] + DatabaseFile.companions(of: scratch.path) { unlink(path) }
        }
        var refused: Set<UInt64> = []
        var rest = replay
        do {
            try FileManager.default.copyItem(atPath: database.path, toPath: scratch.path)
            try rest.apply(to: scratch, until: .end) { index, answer in
                if case .refused = answer.outcome { refused.insert(index.rawValue) }
            }
        } catch {
            Terminal.err(
                "Could not determine which of the requests after position \(rest.reached) the old cluster refused."
            )
        }
        return refused
    }
}

extension Command {
    /// False for what the restore repeats itself, and for what the new cluster decides again by its own clock.
    fileprivate var isListedIfLeftOut: Bool {
        switch self {
        case .disconnectStore, .eraseRecipients: false
        case .release(let release): !release.ifOverdue
        case .decideOrder(let decision): !decision.ifOverdue
        default: true
        }
    }

    fileprivate var erasedOrders: [ReservationID] {
        if case .eraseRecipients(let erasure) = self { erasure.orders } else { [] }
    }

    fileprivate func removingRecipients(where isErased: (ReservationID) -> Bool) -> Command {
        switch self {
        case .confirm(var confirm) where isErased(confirm.reservation):
            confirm.recipient = nil
            return .confirm(confirm)
        case .bookPaidOrder(var order) where isErased(order.reservation):
            order.recipient = nil
            return .bookPaidOrder(order)
        case .batch(var batch):
            batch.commands = batch.commands.map { $0.removingRecipients(where: isErased) }
            return .batch(batch)
        default: return self
        }
    }
}
