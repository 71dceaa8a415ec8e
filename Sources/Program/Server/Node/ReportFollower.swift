import Reports
import ServiceLifecycle

/// Keeps the reports' file close to the journal's end, so that a report after a busy day has few rows to read.
struct ReportFollower: Service {
    let reports: ReportService

    private static let interval = Duration.seconds(30)

    func run() async {
        try? await cancelWhenGracefulShutdown {
            while true {
                try await Task.sleep(for: Self.interval)
                reports.catchUp()
            }
        }
    }
}
