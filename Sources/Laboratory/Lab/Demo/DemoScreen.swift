import Foundation
import ProcessSupport

/// Shows the demo's progress: as a block redrawn in place on a terminal, and otherwise as periodic lines.
struct DemoScreen: Sendable {
    let cluster: LocalCluster
    let scoreboard: Scoreboard
    /// The demo's duration, or nil if it runs until Ctrl-C.
    let duration: Duration?
    let isTerminal: Bool
    /// The addresses of the web pages, with which the output ends if the demo has no duration.
    let addresses: [String]

    private static let redrawInterval = Duration.milliseconds(200)
    private static let lineInterval = Duration.seconds(2)
    /// Without a duration, progress lines stop after this time, when the faults are over, to keep the addresses in
    /// view.
    private static let quietAfter = Duration.seconds(25)

    /// Updates the output until the task is cancelled, and then one last time.
    func run() async {
        var drawn = 0
        var rate = RateMeter()
        var lastLine = Duration.zero
        var isQuiet = false
        while !Task.isCancelled {
            try? await Task.sleep(for: Self.redrawInterval)
            let score = scoreboard.take()
            rate.note(score.acknowledged, at: scoreboard.elapsed)
            if isTerminal {
                draw(score, rate.perSecond, &drawn)
            } else {
                for event in score.events { Terminal.out(event) }
                if duration == nil, scoreboard.elapsed >= Self.quietAfter {
                    if !isQuiet || !score.events.isEmpty {
                        Terminal.out("\nThe shops stay open until Ctrl-C.")
                        for address in addresses { Terminal.out(address) }
                    }
                    isQuiet = true
                } else if scoreboard.elapsed - lastLine >= Self.lineInterval {
                    lastLine = scoreboard.elapsed
                    Terminal.out(line(score, rate.perSecond))
                    if let agents = agents(score) { Terminal.out(agents) }
                }
            }
        }
        let last = scoreboard.take()
        if isTerminal {
            draw(last, rate.perSecond, &drawn)
        } else {
            for event in last.events { Terminal.out(event) }
        }
    }

    // MARK: On a terminal

    private func draw(_ score: Score, _ rate: Int, _ drawn: inout Int) {
        let width = Self.width()
        let block = block(score, rate).map { String($0.prefix(width)) }
        // Move the cursor up to the start of the previous block, and clear everything below.
        var text = drawn > 0 ? "\u{1B}[\(drawn)A\r\u{1B}[J" : ""
        for event in score.events { text += event + "\n" }
        text += block.joined(separator: "\n")
        Terminal.out(text)
        drawn = block.count
    }

    private static func width() -> Int {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 20 else {
            return 80
        }
        return Int(size.ws_col) - 1
    }

    private func block(_ score: Score, _ rate: Int) -> [String] {
        let time = DemoText.clock(scoreboard.elapsed)
        let end = duration.map { " of \(DemoText.clock($0))" } ?? ", press Ctrl-C to stop"
        let readings = cluster.nodes.indices.map { index in
            "\(cluster.nodes[index].id) \(DemoText.reading(score.readings[index]))"
        }
        let lines = [
            "",
            "  time          \(time)\(end)",
            "  leader        \(leader(score))",
            "  acknowledged  \(DemoText.number(score.acknowledged)), \(DemoText.number(rate))/s",
            "  reservations  \(reservations(score))",
            "  at the till   \(DemoText.number(score[.sold])) sold, "
                + "\(DemoText.number(score[.delivered])) deliveries",
            "  HTTP readers  \(readings.joined(separator: ", ")); \(DemoText.number(score.reads)) reads",
        ]
        return lines + score.stores.map { "  store agent   \($0.text)" }
            + (duration == nil ? [""] + addresses : [])
    }

    private func reservations(_ score: Score) -> String {
        """
        \(DemoText.number(score[.held])) held, \(DemoText.number(score[.confirmed])) confirmed, \
        \(DemoText.number(score[.fulfilled])) fulfilled, \(DemoText.number(score[.released])) released, \
        \(DemoText.number(score[.abandoned])) abandoned, \(DemoText.number(score[.refused])) refused
        """
    }

    private func leader(_ score: Score) -> String {
        score.leader.map { "\(cluster.nodes[$0].id), term \(score.term)" } ?? "none yet"
    }

    // MARK: Without a terminal

    private func line(_ score: Score, _ rate: Int) -> String {
        let readings = cluster.nodes.indices.map { index in
            "\(cluster.nodes[index].id) \(DemoText.reading(score.readings[index]))"
        }
        return "\(DemoText.clock(scoreboard.elapsed))  leader \(leader(score)); "
            + "\(DemoText.number(score.acknowledged)) acknowledged, \(DemoText.number(rate))/s; "
            + "\(reservations(score)); \(readings.joined(separator: ", "))"
    }

    /// Returns a progress line for the stores with agents, or nil if there are none.
    private func agents(_ score: Score) -> String? {
        guard !score.stores.isEmpty else { return nil }
        return "\(DemoText.clock(scoreboard.elapsed))  store agents: "
            + score.stores.map(\.text).joined(separator: "; ")
    }
}

/// Measures events per second over the last two seconds.
struct RateMeter {
    private var samples: [(count: Int, time: Duration)] = []

    mutating func note(_ count: Int, at time: Duration) {
        samples.append((count, time))
        while let first = samples.first, samples.count > 2, time - first.time > .seconds(2) {
            samples.removeFirst()
        }
    }

    var perSecond: Int {
        guard let first = samples.first, let last = samples.last, last.time > first.time else {
            return 0
        }
        return Int(Double(last.count - first.count) / (last.time - first.time).inSeconds)
    }
}
