import Logging

/// The origin of a request, used in logs and for the limits on visitors.
package struct RequestOrigin: Sendable {
    /// The client's address, as the connection or a trusted proxy reports it.
    package var address: IPAddress?
    package var trace: RequestTrace

    package init(address: IPAddress? = nil, trace: RequestTrace = RequestTrace()) {
        self.address = address
        self.trace = trace
    }

    /// Adds the origin to the metadata of a log line.
    func adding(to metadata: Logger.Metadata) -> Logger.Metadata {
        var metadata = metadata
        metadata["caller.address"] = "\(address?.description ?? "unknown")"
        metadata["request.id"] = trace.requestID.map { .string($0) }
        metadata["request.traceparent"] = trace.traceparent.map { .string($0) }
        return metadata
    }
}
