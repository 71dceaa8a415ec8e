import Foundation
import ProcessSupport
import Server

/// Prints the introduction and the conclusion of the demo.
enum DemoOutput {
    /// Prints the addresses of the nodes and tills, and some commands to try.
    static func introduce(_ cluster: LocalCluster, _ stores: [DemoStore], keeping keepsFiles: Bool)
    {
        let count = cluster.nodes.count
        Terminal.out(
            "\(count == 1 ? "One node is" : "\(count) nodes are") running on this machine:"
        )
        let scheme = cluster.clientFolder == nil ? "http" : "https"
        for node in cluster.nodes {
            Terminal.out("  \(node.id)  RPC grpc://\(node.rpc)  HTTP \(scheme)://\(node.http)")
        }
        Terminal.out("These stores have an agent, which keeps selling while the store is offline:")
        for store in stores { Terminal.out("  \(store.location)  till http://\(store.http)/") }
        let removal = keepsFiles ? "" : " and are deleted at the end"
        Terminal.out("The data and logs are in \(cluster.directory.path)\(removal).")
        guard let last = cluster.nodes.last, let sku = DemoCatalogue.products.first?.sku else {
            return
        }
        Terminal.out(
            "Open \(scheme)://\(last.http)/ to shop, and \(scheme)://\(last.staff ?? last.http)/ops to watch the cluster."
        )
        Terminal.out(
            "The back office, with \(DemoHistory.days) days of history, is at \(scheme)://\(last.staff ?? last.http)/office"
        )
        var curl = "curl -i"
        if let folder = cluster.clientFolder {
            Terminal.out(
                """
                The nodes require credentials. The web pages ask for a token, which is in \
                \(AdminToken.path(in: last.data)).
                Your browser must trust \(folder)/authority.pem, or you can accept its warning.
                """
            )
            curl =
                "curl -i --cacert \(folder)/authority.pem --cert \(folder)/certificate.pem --key \(folder)/key.pem"
        }
        Terminal.out(
            """
            In another terminal:
            \(cluster.clientFolder.map { "  export ESTOQUE_CERTIFICATES=\($0)\n" } ?? "")\
              \(curl) '\(scheme)://\(last.http)/v1/availability?sku=\(sku)'
              estoque cluster status --node \(last.rpc)

            """
        )
    }

    /// Returns the addresses of the pages to open in a browser, one per line.
    static func addresses(_ cluster: LocalCluster, _ stores: [DemoStore]) -> [String] {
        guard let node = cluster.nodes.last else { return [] }
        let scheme = cluster.clientFolder == nil ? "http" : "https"
        return [
            "  storefront    \(scheme)://\(node.http)/",
            "  back office   \(scheme)://\(node.staff ?? node.http)/office",
            "  operations    \(scheme)://\(node.staff ?? node.http)/ops",
        ] + stores.map { "  till          http://\($0.http)/ (\($0.location))" }
    }

    /// Prints the audit's findings, a summary of the faults, and the verdict.
    static func conclude(
        _ score: Score,
        _ faults: DemoFaults,
        _ findings: [DemoCheck.Finding]
    ) {
        Terminal.out("Audit of the ledger:")
        for finding in findings {
            print(finding.isGood, finding.title, finding.text, finding.problems)
        }
        if !score.problems.isEmpty { print(false, "run", "", score.problems) }
        Terminal.out("")
        if let fault = faults.leader {
            Terminal.out(describe(fault, score.longestPause))
        }
        if let cut = faults.store { Terminal.out(describe(cut)) }
        Terminal.out(
            """
            Followers answered \(DemoText.number(score.reads)) reads over HTTP, with data at most \
            \(DemoText.number(score.stalenessMax)) ms old.
            """
        )
        let isGood = score.problems.isEmpty && findings.allSatisfy(\.isGood)
        Terminal.out(isGood ? "The books balance." : "THE BOOKS DO NOT BALANCE.")
    }

    private static func describe(_ cut: StoreOutageFault.Outcome) -> String {
        var text =
            """
            \(cut.score.location) was offline for \(DemoText.seconds(cut.length)): \(cut.score.meanwhileText); \
            \(DemoText.number(cut.outboxDepth)) facts waited in its outbox
            """
        if let syncTime = cut.syncTime {
            text += " and were synced \(DemoText.seconds(syncTime)) after it reconnected"
        }
        return text + "."
    }

    /// Prints the directory of the nodes' logs and data, for investigating a failed audit.
    static func showFiles(_ cluster: LocalCluster) {
        Terminal.out("The nodes' logs and data are in \(cluster.directory.path).")
    }

    private static func print(
        _ isGood: Bool,
        _ title: String,
        _ text: String,
        _ problems: [String]
    ) {
        let mark = isGood ? "ok  " : "BAD "
        Terminal.out("  \(mark)\(title.padding(toLength: 10, withPad: " ", startingAt: 0))\(text)")
        for problem in problems.prefix(10) { Terminal.out("        \(problem)") }
        if problems.count > 10 { Terminal.out("        and \(problems.count - 10) more") }
    }

    private static func describe(
        _ fault: LeaderKillFault.Outcome,
        _ longestPause: Duration
    ) -> String {
        var text = "The leader \(fault.killed) was killed at \(DemoText.clock(fault.at))"
        if let election = fault.election {
            text += "; a new leader was elected after \(DemoText.seconds(election))"
        }
        text += "; writes paused for at most \(DemoText.seconds(longestPause))"
        if let catchingUp = fault.catchingUp {
            text += "; the old leader restarted and caught up in \(DemoText.seconds(catchingUp))"
        }
        return text + "."
    }
}
