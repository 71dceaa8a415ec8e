import ArgumentParser
import HTTPCommon

/// The value of `--access` of a node or agent; without that flag, the ledger's grants decide.
enum AccessMode: String, ExpressibleByArgument, CaseIterable {
    case open
    case roles

    /// Throws if other machines could reach the process without TLS and roles, unless that was chosen explicitly.
    ///
    /// `exposed` lists the listening addresses that aren't loopback.
    static func check(_ mode: AccessMode?, hasTLS: Bool, exposed: [String]) throws {
        guard !exposed.isEmpty, mode != .open, !(hasTLS && mode == .roles) else { return }
        throw ValidationError(
            """
            other machines can reach \(exposed.joined(separator: ", ")), so choose one of these:
              --certificates FOLDER --access roles   TLS and roles; 'estoque certificate' makes the folder
              --access open                          anyone who can connect may read and change everything
            """
        )
    }
}

extension AcceptedHosts {
    /// Accepts the names in the value of `--host-names`, and the hosts of the process's own addresses.
    init(flag: String?, own: [String]) throws {
        let names = flag?.split(separator: ",").map(String.init) ?? []
        guard names.allSatisfy(Self.isName) else {
            throw ValidationError(
                "--host-names must be names without ports, such as shop.example,office.example"
            )
        }
        self.init(names + own)
    }
}
