package import NIOCore

/// How long a client waits beyond a call's deadline while its connection brings bytes.
///
/// A server that lives ends each call by its deadline, so what is late then is on its way. Asked for again,
/// it would take as long, behind the rest of itself.
package struct GRPCDeadlineExtension: Sendable {
    /// It is over when nothing has come for so long.
    var silenceMax: TimeAmount
    /// And then in any case.
    var end: NIODeadline

    package init(silenceMax: TimeAmount, end: NIODeadline) {
        self.silenceMax = silenceMax
        self.end = end
    }
}
