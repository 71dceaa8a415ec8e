import ServiceLifecycle

/// A service that does nothing until the process stops, and then runs `body` in its turn.
struct ShutdownStep: Service {
    let body: @Sendable () async -> Void

    func run() async {
        try? await gracefulShutdown()
        await body()
    }
}
