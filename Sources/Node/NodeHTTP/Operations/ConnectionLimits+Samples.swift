package import NetSupport
package import NodeInterface

extension BufferBudget {
    /// Returns the budget's metrics, named for the server `http` or `rpc`.
    package func samples(of server: String) -> [NodeMetrics.Sample] {
        [
            .gauge("estoque_\(server)_buffer_bytes", bytes)
                .help(
                    "Memory held by unsent responses and partly received requests."
                ),
            .counter("estoque_\(server)_connections_cut_off_total", cutOff)
                .help("Connections closed because their buffers exceeded --buffer-memory."),
        ]
    }
}

extension ConnectionLimiter {
    /// Returns the limiter's metrics, named for the server `http` or `rpc`.
    package func samples(of server: String) -> [NodeMetrics.Sample] {
        [
            .counter("estoque_\(server)_connections_replaced_total", replaced)
                .help("Idle connections closed to make room for new ones at the connection limit.")
        ]
    }
}
