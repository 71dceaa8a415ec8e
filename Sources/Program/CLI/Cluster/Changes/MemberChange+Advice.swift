import LedgerAPI
import LedgerClient

/// Advice that explains the outcome of a membership change, based on the leader's view of the member.
extension MemberChange {
    /// The node that is to join, and the address that was given for it.
    private var newcomer: (node: String, address: String?)? {
        switch self {
        case .add(let node, let address, _): (node, address)
        case .replace(_, let node, let address): (node, address)
        case .remove, .promote, .demote: nil
        }
    }

    /// Explains a `NODE_ALREADY_SO` refusal.
    ///
    /// Returns nil if the report does not list the member.
    func explainExistingMember(in report: NodeReport?) -> String? {
        let node = AdminTask.change(self).node
        guard let member = report?.member(node) else { return nil }
        let role = member.part == .learner ? "learner" : "voter"
        let fact = "\(member.nodeID) is already a \(role), at \(member.peerAddress)."
        guard newcomer != nil else { return fact }
        guard member.part == .learner else { return fact + " A new node needs a new name." }
        return fact + " "
            + (explainUnchangedAddress(in: report)
                ?? "To make it a voter, run 'estoque cluster promote \(member.nodeID)'.")
    }

    /// Explains why a learner did not get the address that the admin gave.
    ///
    /// Returns nil if it has that address.
    func explainUnchangedAddress(in report: NodeReport?) -> String? {
        guard let (node, address) = newcomer, let address,
            let member = report?.member(node),
            member.peerAddress != address
        else { return nil }
        let cause =
            member.connection == "connected"
            ? "a node that answers keeps its address. To move it, stop it first."
            : "the leader's --members names \(node). Run 'estoque "
                + "cluster transfer-leader' to another node, then this command again."
        return "Its address was not changed to \(address): \(cause)"
    }

    /// Returns the message for removing a learner that never received an entry, or nil for any other change.
    func explainUnusedRemoval(before report: NodeReport?) -> String? {
        guard case .remove(let node) = self,
            let member = report?.member(node),
            member.part == .learner, member.match == 0
        else { return nil }
        return
            "\(node) is no longer a member. If it never connected, 'estoque cluster add' accepts "
            + "it again as it is. If that is refused, delete its data and give it a new name."
    }
}
