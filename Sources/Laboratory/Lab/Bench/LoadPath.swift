import GRPCWire
import LedgerAPI
import NIOCore

/// Sends the requests of some clients to a node over one connection.
///
/// A path is confined to the generator's event loop, and retains the generator until that is finished. It reports the
/// outcome of each send to the generator exactly once.
protocol LoadPath: AnyObject {
    /// The connection, or nil while a broken one is being replaced.
    var connection: GRPCClientConnection? { get set }

    /// Sends a client's unanswered requests, immediately or soon.
    func send(_ caller: Int)
}

extension LoadPath {
    static var notConnected: CommandOutcome { .open("not connected") }
}

/// Sends each reservation as a separate unary call.
final class UnaryPath: LoadPath {
    var connection: GRPCClientConnection?
    private let generator: LoadGenerator
    private let path = CommandMethod.reserve.path

    init(_ generator: LoadGenerator) { self.generator = generator }

    func send(_ caller: Int) {
        guard let connection else {
            generator.settle(caller, Self.notConnected)
            return
        }
        var message = ByteBuffer()
        generator.append(caller, to: &message)
        connection.startUnary(path, message) { [generator] result in
            switch result {
            case .success: generator.settle(caller, .acknowledged)
            case .failure(let end): generator.settle(caller, CommandOutcome(end.status))
            }
        }
    }
}

/// Sends all of a client's reservations in one Batch call.
final class BatchPath: LoadPath {
    var connection: GRPCClientConnection?
    private let generator: LoadGenerator

    init(_ generator: LoadGenerator) { self.generator = generator }

    func send(_ caller: Int) {
        guard let connection else {
            generator.settleAll(caller, Self.notConnected)
            return
        }
        var message = ByteBuffer()
        let count = generator.append(caller, to: &message)
        connection.startUnary(ServicePath.batch, message) { [generator] result in
            switch result {
            case .success(let reply):
                var ends = [CommandOutcome](
                    repeating: .open("missing from the response"),
                    count: count
                )
                let isRead = AnswerScan.entries(reply.message.readableBytesSpan) { index, end in
                    if index < UInt64(count) { ends[Int(index)] = end }
                }
                generator.settleAll(caller, isRead ? ends : ends.map { _ in .open("unreadable") })
            case .failure(let end): generator.settleAll(caller, CommandOutcome(end.status))
            }
        }
    }
}
