import GRPCWire
import LedgerAPI
import NodeInterface
import SwiftProtobuf

/// The completions that answer a call with the result of a read or a query.
extension LedgerServices {
    /// Writes a result into an empty response, or throws the error with which the call fails.
    typealias Fill<Value: Sendable, Response> =
        @Sendable (Stamped<Value>, inout Response) throws(Problem) -> Void

    typealias QueryCompletion<Value: Sendable> =
        @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void

    /// Returns a completion for a read of the node's state, which leaves the encoding to the call's event loop.
    func reply<Value, Response: StampedResponse>(
        to call: GRPCServerCall,
        _ fill: @escaping Fill<Value, Response>
    ) -> @Sendable (Result<Stamped<Value>, ReadFailure>) -> Void {
        let (handle, naming) = (call.handle, naming(for: call))
        return { read in
            let message = read.mapError(problem).flatMap { response(to: naming($0), fill) }
            handle.run { call in call.end(with: message.map { $0.wireBytes }) }
        }
    }

    /// Returns a completion for a query of the database.
    func reply<Value, Response: StampedResponse>(
        to call: GRPCServerCall,
        _ fill: @escaping Fill<Value, Response>
    ) -> QueryCompletion<Value> {
        let (handle, naming) = (call.handle, naming(for: call))
        return { read in
            let message = read.mapError(problem).flatMap { response(to: naming($0), fill) }
            // Encode on the reader thread, so that large pages don't block the connections' event loop.
            let bytes = message.map { $0.wireBytes }
            handle.run { $0.end(with: bytes) }
        }
    }

    /// Builds a response with the read's stamp and the measures of its items.
    private func response<Value, Response: StampedResponse>(
        to read: Stamped<Value>,
        _ fill: Fill<Value, Response>
    ) -> Result<Response, Problem> {
        var response = Response()
        response.stamp = ProtoReadStamp(read.stamp)
        do { try fill(read, &response) } catch { return .failure(error) }
        return .success(node.measures.labelled(response))
    }
}

extension GRPCServerCall {
    /// Sends the encoded response, or fails the call.
    func end(with result: Result<[UInt8], Problem>) {
        switch result {
        case .success(let bytes): respond(bytes)
        case .failure(let problem): fail(GRPCStatus(problem))
        }
    }
}
