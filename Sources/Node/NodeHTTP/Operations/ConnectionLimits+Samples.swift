package import NetSupport
package import NodeInterface

extension BufferBudget {
    /// Returns the budget's metrics, named for the server `http` or `rpc`.
    package func samples(of server: String) -> [NodeMetrics.Sample] {
        [
            .gauge("estoque_\(server)_buffer_bytes", bytes)
                .help(
                    "Answers that clients haven't taken, and requests that they haven't finished."
                ),
            .counter("estoque_\(server)_connections_cut_off_total", cutOff)
                .help("Connections closed because those took more than --buffer-memory."),
        ]
    }
}

extension ConnectionLimiter {
    /// Returns the limiter's metrics, named for the server `http` or `rpc`.
    package func samples(of server: String) -> [NodeMetrics.Sample] {
        [
            .counter("estoque_\(server)_connections_replaced_total", replaced)
                .help("Idle connections closed because a new one found no place.")
        ]
    }
}
