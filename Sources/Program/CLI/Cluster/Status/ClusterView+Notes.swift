import LedgerAPI

/// The notes and warnings that `estoque cluster status` prints below its table.
extension ClusterView {
    var notes: [String] {
        var notes: [String] = []
        if let best, best.removed {
            notes.append(
                "\(best.nodeID) shows the cluster as it was when \(best.nodeID) was removed."
            )
        } else if let best, !best.members.isEmpty {
            notes.append(
                "Cluster \(best.clusterID), members as of position \(best.configurationPosition)."
            )
        } else if let best, best.hidesMembers {
            notes.append("\(best.nodeID) is ready. Only admins and operators can see the members.")
        }
        // A node that was removed or has not been added yet can't know whether there is a leader.
        if leader == nil, reports.contains(where: \.isInside) {
            notes.append("No leader is known: writes wait for an election.")
        }
        if let versionNote { notes.append(versionNote) }
        if let certificateNote { notes.append(certificateNote) }
        notes += inProgress + warnings
        for member in members {
            guard let problem = member.problem else { continue }
            notes.append("\(member.node) refuses writes or reads: \(problem)")
        }
        return notes + queriedNodeNotes
    }

    /// Warnings about the cluster's setup: the number of voters, wrong clocks, certificates and open ports.
    var warnings: [String] {
        guard let best, !best.joint, !best.removed else { return portWarnings }
        return Self.warnings(voters: best.voters.count) + best.clocks.warnings + portWarnings
    }

    /// Returns a warning if the number of voters is even, since that tolerates no more failures than one voter fewer.
    static func warnings(voters count: Int) -> [String] {
        guard count > 1, count.isMultiple(of: 2) else { return [] }
        let survives = (count - 1) / 2
        let failures =
            survives == 0 ? "no failure" : survives == 1 ? "one failure" : "\(survives) failures"
        return [
            """
            The number of voters is even: \(count) voters survive \(failures), the same as \(count - 1). Add or \
            remove a voter.
            """
        ]
    }

    private var inProgress: [String] {
        guard let best, !best.removed else { return [] }
        var notes: [String] = []
        if best.joint {
            notes.append(
                """
                A change of voters is in progress: decisions need a majority of the old voters \
                (\(best.outgoingVoters.joined(separator: ", "))) and a majority of the new voters \
                (\(best.voters.joined(separator: ", "))).
                """
            )
        }
        if best.hasJoining { notes.append(ChangePhase.CatchingUp(in: best).text + ".") }
        for member in members where member.peer.mode == .snapshot && !member.isJoining {
            notes.append(member.peer.snapshotText + ".")
        }
        if let target = best.transferTarget {
            notes.append("Leadership is being transferred to \(target).")
        }
        if best.hasGivenUp, best.part(of: best.givenUp.nodeID) == .learner, !best.hasJoining,
            !best.joint
        {
            notes.append("The leader gave up: " + best.givenUp.explanation(in: best))
        }
        return notes
    }

    private var queriedNodeNotes: [String] {
        var notes: [String] = []
        for node in queried {
            if let failure = node.failure {
                notes.append("\(node.address) doesn't answer: \(failure)")
            }
            guard let report = node.report else { continue }
            if report.removed {
                notes.append(
                    "\(report.nodeID) at \(node.address) was removed from the cluster: stop it, and "
                        + "delete its data."
                )
            } else if let best, best.clusterID != report.clusterID {
                notes.append(
                    "\(report.nodeID) at \(node.address) belongs to another cluster, "
                        + "\(report.clusterID)."
                )
            } else if let best, let ledger = best.ledger, let other = report.ledger, other != ledger
            {
                notes.append(
                    """
                    \(report.nodeID) at \(node.address) holds a different ledger (\(other)) from \(best.nodeID) \
                    (\(ledger)). One of them was started on an empty data directory.
                    """
                )
            } else if let best, !best.hidesMembers, best.part(of: report.nodeID) == nil {
                notes.append(
                    """
                    \(report.nodeID) at \(node.address), of cluster \(report.clusterID), is waiting to be added. Run \
                    'estoque cluster add'.
                    """
                )
            }
        }
        return notes
    }
}

extension NodeReport {
    /// Whether the node is a current member: it has not been removed, and it isn't waiting to be added.
    fileprivate var isInside: Bool { !removed && !members.isEmpty }

    /// Whether the node left the members out because of the caller's role; a ready node always knows some.
    fileprivate var hidesMembers: Bool { ready && members.isEmpty }
}

extension ProtoGivenUp {
    /// Explains why the node was not promoted to a voter, and what the admin can do about it.
    func explanation(in report: NodeReport?) -> String {
        let peer = report?.member(nodeID)
        var text = "\(nodeID) stays a learner: "
        switch reason {
        case .noProgress:
            text +=
                "it did not respond for ten election timeouts, or made no progress for much longer."
            if let peer {
                text +=
                    " Check that it is running with --join, and that the other nodes can reach it at "
                text +=
                    "\(peer.peerAddress) (connection: \(peer.connection)). If that address is wrong, "
                text += "repeat the command with the right one. Otherwise, fix the cause."
            }
        case .tooSlow:
            text +=
                "in ten rounds it never caught up within an election timeout, so it is too slow for the current load."
        case .unspecified, .UNRECOGNIZED: text += "the leader's log messages say why."
        }
        return text
            + " Then run 'estoque cluster promote \(nodeID)' or 'estoque cluster remove \(nodeID)'."
    }
}
