import Dispatch
import Glibc
import Logging
import ServiceLifecycle

/// Exits the process when a shutdown takes longer than a supervisor would wait.
///
/// Everything that was acknowledged is on disk, so only unsent replies are lost. This must be the last service of
/// its group, because services are stopped in reverse order.
struct ShutdownDeadline: Service {
    static let limit = 5
    let logger: Logger

    func run() async throws {
        let code: Int32
        do {
            try await gracefulShutdown()
            code = EXIT_SUCCESS
        } catch {
            // The group was cancelled because one of its services failed.
            code = EXIT_FAILURE
        }
        // Use a Dispatch thread, which a blocked task or event loop can't delay.
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(Self.limit)) { [logger] in
            logger.warning("shutdown timed out: exiting without waiting for the work in flight")
            _exit(code)
        }
    }
}
