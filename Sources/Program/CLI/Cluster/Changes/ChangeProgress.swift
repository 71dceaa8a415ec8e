import CLIOutput
import ProcessSupport

/// Shows the progress of a cluster change on standard error.
///
/// A terminal gets one line that is updated in place, a pipe or file gets a line for each step, and JSON output gets no
/// progress at all.
struct ChangeProgress {
    enum Style {
        case line
        case steps
        case silent
    }

    private let style: Style
    private let log: (String) -> Void
    private let rewrite: (String) -> Void
    private var lastKind: String?
    private var isLineShown = false
    private var entries = CatchUpSpeed()
    private var bytes = CatchUpSpeed()

    init(
        _ style: Style,
        log: @escaping (String) -> Void = Terminal.err,
        rewrite: @escaping (String) -> Void = Terminal.rewriteLine
    ) {
        self.style = style
        self.log = log
        self.rewrite = rewrite
    }

    /// Chooses the progress style for an output format.
    ///
    /// With JSON output, only the result is printed.
    static func suiting(_ output: OutputFormat) -> ChangeProgress {
        guard output == .table else { return ChangeProgress(.silent) }
        return ChangeProgress(Terminal.errIsTerminal ? .line : .steps)
    }

    mutating func show(_ phase: ChangePhase, after elapsed: Duration) {
        if case .catchingUp(let progress) = phase {
            entries.note(progress.isReceivingSnapshot ? nil : progress.member?.match, at: elapsed)
            bytes.note(progress.member?.snapshotBytesSent, at: elapsed)
        }
        switch style {
        case .silent: break
        case .steps:
            guard phase.kind != lastKind else { return }
            lastKind = phase.kind
            log(Printable.text(phase.text))
        case .line:
            isLineShown = true
            rewrite(Printable.text(phase.text) + rate(phase) + "  \(Self.clock(elapsed))")
        }
    }

    private func rate(_ phase: ChangePhase) -> String {
        guard case .catchingUp(let progress) = phase else { return "" }
        guard progress.isReceivingSnapshot else {
            return entries.perSecond.map { "  \($0) entries/s" } ?? ""
        }
        // No bytes move while the snapshot is verified and installed, and "0 MB/s" would mislead.
        guard let rate = bytes.perSecond, rate > 0 else { return "" }
        return "  \(rate / 1_000_000) MB/s"
    }

    /// Clears the progress line, so that other output can follow.
    mutating func end() {
        if isLineShown { rewrite("") }
        isLineShown = false
    }

    /// Formats a duration as minutes and seconds, such as `1:05`.
    static func clock(_ elapsed: Duration) -> String {
        let seconds = elapsed.milliseconds / 1_000
        let rest = seconds % 60
        return "\(seconds / 60):\(rest < 10 ? "0" : "")\(rest)"
    }
}

/// Measures how fast a learner catches up, averaged over the last three seconds.
struct CatchUpSpeed {
    private var seen: [(match: UInt64, at: Duration)] = []
    private static let window = Duration.seconds(3)

    mutating func note(_ match: UInt64?, at elapsed: Duration) {
        guard let match else { return }
        seen.append((match, elapsed))
        seen.removeAll { $0.at < elapsed - Self.window }
    }

    /// The entries or bytes received per second, or nil if there are too few samples.
    var perSecond: UInt64? {
        guard let first = seen.first, let last = seen.last, last.at > first.at,
            last.match >= first.match
        else { return nil }
        let milliseconds = (last.at - first.at).milliseconds
        guard milliseconds > 0 else { return nil }
        return (last.match - first.match) * 1_000 / UInt64(milliseconds)
    }
}
