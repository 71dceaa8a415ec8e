import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import SwiftProtobuf

extension ByteBuffer {
    /// Whether decoding this message could take milliseconds, too long for the event loop that sends heartbeats.
    var isLongMessage: Bool { readableBytes >= 32 << 10 }
}

extension GRPCServerCall {
    /// Runs work whose cost grows with the message's size: inline for a short message, on another thread for a long
    /// one.
    func work<Value: Sendable>(
        on message: ByteBuffer,
        _ work: @escaping @Sendable (ByteBuffer) -> Value,
        then proceed: @escaping (Value) -> Void = { _ in }
    ) {
        guard message.isLongMessage else { return proceed(work(message)) }
        offload(on: message, work, then: proceed)
    }
}

extension GRPCRouter {
    /// Adds a method that takes one request, which is decoded on another thread if it is long.
    mutating func method<Request: Sendable>(
        _ path: String,
        reading read: @escaping @Sendable (ByteBuffer) throws(Problem) -> Request,
        then handle: @escaping @Sendable (Request, GRPCServerCall) -> Void
    ) {
        let tryToRead = { @Sendable (bytes: ByteBuffer) in
            Result { () throws(Problem) in try read(bytes) }
        }
        let proceed = { @Sendable (result: Result<Request, Problem>, call: GRPCServerCall) in
            switch result {
            case .success(let request): handle(request, call)
            case .failure(let problem): call.fail(GRPCStatus(problem))
            }
        }
        unary(path) { bytes, call in
            guard bytes.isLongMessage else { return proceed(tryToRead(bytes), call) }
            call.offload(on: bytes, tryToRead) { proceed($0, call) }
        }
    }

    /// Adds the method that takes this generated message; a handler that throws fails the call.
    mutating func method<Request: MethodRequest>(
        _ handle: @escaping @Sendable (Request, GRPCServerCall) throws(InvalidRequest) -> Void
    ) {
        method(Request.path) { bytes throws(Problem) -> Request in
            guard let request = try? Request(serializedBytes: Array(bytes.readableBytesView))
            else { throw .notAMessage }
            return request
        } then: { request, call in
            do throws(InvalidRequest) {
                try handle(request, call)
            } catch {
                call.fail(GRPCStatus(Problem(error)))
            }
        }
    }
}

/// Reads an identifier from a field of a request.
func identifier<ID: ClientIdentifier>(
    _ text: String,
    _ field: String
) throws(InvalidRequest) -> ID {
    guard let id = ID(text) else {
        throw InvalidRequest(field: field, ID.rule.words)
    }
    return id
}

/// Reads an identifier from a field that may be left empty.
func optional<ID: ClientIdentifier>(_ text: String, _ field: String) throws(InvalidRequest) -> ID? {
    text.isEmpty ? nil : try identifier(text, field) as ID
}

/// Reads the field `location_id`, which is empty if the request names no location.
func optionalLocation(_ text: String) throws(InvalidRequest) -> LocationID? {
    try optional(text, "location_id")
}

/// Reads a page's size, where 0 means the default.
func sizeOrDefault(_ size: UInt32) -> Int { size == 0 ? HistoryQuery.pageSizeDefault : Int(size) }
