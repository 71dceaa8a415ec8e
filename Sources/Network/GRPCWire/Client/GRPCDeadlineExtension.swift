package import NIOCore

/// How long a client keeps waiting after a call's deadline while its connection is still receiving bytes.
///
/// A live server ends each call by its deadline, so a late response is already in flight. A retry would only queue
/// behind that response.
package struct GRPCDeadlineExtension: Sendable {
    /// The client stops waiting once no bytes have arrived for this long.
    var silenceMax: TimeAmount
    /// The time at which the client stops waiting in any case.
    var end: NIODeadline

    package init(silenceMax: TimeAmount, end: NIODeadline) {
        self.silenceMax = silenceMax
        self.end = end
    }
}
