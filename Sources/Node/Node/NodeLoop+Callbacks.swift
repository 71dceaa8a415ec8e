import NIOCore

extension NodeLoop {
    /// Returns a callback for any thread that runs `body` on the event loop, and retains this object until then.
    func callback<Value: Sendable>(
        _ body: @escaping @Sendable (NodeLoop, Value) -> Void
    ) -> @Sendable (Value) -> Void {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        return { value in bound.eventLoop.execute { body(bound.value, value) } }
    }
}
