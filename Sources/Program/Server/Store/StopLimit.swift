import Dispatch
import Glibc
import Logging
import ServiceLifecycle

/// Ends the process when a stop takes longer than a supervisor waits, whatever it is that still waits.
///
/// Everything that was told is on the disk, so nothing is lost but answers that others didn't have yet. It is
/// the group's last service: those are told first.
struct StopLimit: Service {
    static let limit = 5
    let logger: Logger

    func run() async throws {
        let code: Int32
        do {
            try await gracefulShutdown()
            code = EXIT_SUCCESS
        } catch {
            // The group was cancelled, since one of its services failed.
            code = EXIT_FAILURE
        }
        // On a thread that nobody else can hold up.
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(Self.limit)) { [logger] in
            logger.warning("stopped without waiting any longer for what is still under way")
            _exit(code)
        }
    }
}
