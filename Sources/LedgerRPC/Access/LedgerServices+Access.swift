import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import Replica

/// Whoever calls is let in, or not, before anything is looked up.
extension LedgerServices {
    /// Looks at each call before its method does.
    func admit(_ call: GRPCServerCall) -> GRPCStatus? {
        let need = MethodNeeds.need(of: call.path)
        guard let doorkeeper, need != .nothing else { return nil }
        switch caller(call, doorkeeper, to: need) {
        case .failure(let problem): return GRPCStatus(problem)
        case .success(let grant):
            if grant.name != .anonymous { call.callerIsKnown() }
            return nil
        }
    }

    /// Who calls, if they may use what has this need; only on the call's loop.
    private func caller(
        _ call: GRPCServerCall,
        _ doorkeeper: Doorkeeper,
        to need: AccessNeed
    ) -> Result<AccessGrant, Problem> {
        let token = call.metadata["authorization"].map { TokenDigest(authorization: $0) }
        do throws(Doorkeeper.Objection) {
            return .success(
                try doorkeeper.admit(on: call.channel, token: token, to: need, call.path)
            )
        } catch {
            switch error {
            case .notReady(let why):
                var problem = Problem.notReady(retryDelay: limits.retryDelay)
                problem.message = why
                return .failure(problem)
            case .unknown(let showsToken): return .failure(.unauthenticated(showsToken: showsToken))
            case .role(let grant): return .failure(.roleForbids(grant))
            }
        }
    }

    /// Who asks for commands, or why they may not; nil where everybody may do everything.
    typealias Asker = Result<AccessGrant, Problem>?

    /// Looked up for each message, on the call's loop: what was taken from somebody is taken from open sessions, too.
    func asker(of call: GRPCServerCall) -> Asker {
        doorkeeper.map { caller(call, $0, to: .commands) }
    }

    /// Has done what the caller may ask for; the completion is called once for each, both on any thread.
    func submit(
        _ incoming: [IncomingRequest],
        by asker: Asker,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        guard let doorkeeper, let asker else {
            return submit(incoming, deadline: deadline, completion: completion)
        }
        let grant: AccessGrant
        switch asker {
        case .success(let known): grant = known
        case .failure(let problem):
            for index in incoming.indices { completion(index, .failed(problem)) }
            return
        }
        var places: [Int] = []
        for (index, one) in incoming.enumerated() {
            let asked = one.request.command.kind.word
            let rest: Set<CommandReach>
            do throws(CommandObjection) {
                rest = try doorkeeper.reach(of: one.request.command, by: grant, asked)
            } catch {
                completion(index, .failed(problem(error)))
                continue
            }
            guard !rest.isEmpty else {
                places.append(index)
                continue
            }
            doorkeeper.check(rest, of: grant, asked, on: node, deadline: deadline) { objection in
                if let objection { return completion(index, .failed(problem(objection))) }
                submit([one.asked(by: grant)], deadline: deadline) { completion(index, $1) }
            }
        }
        submit(places.map { incoming[$0].asked(by: grant) }, deadline: deadline) {
            [places] place, result in
            completion(places[place], result)
        }
    }

    /// Whether what is answered without the log may be: otherwise the usual way says why not.
    func mayHear(_ incoming: IncomingRequest, from call: GRPCServerCall) -> Bool {
        guard let asker = asker(of: call) else { return true }
        guard case .success(let grant) = asker else { return false }
        return grant.reachToCheck(of: incoming.request.command)?.isEmpty ?? false
    }

    /// Why a caller isn't told of a location; an admin is, and a store of its own ones.
    func objection(to call: GRPCServerCall, at place: LocationID) -> Problem? {
        guard let doorkeeper else { return nil }
        switch caller(call, doorkeeper, to: .shop) {
        case .failure(let problem): return problem
        case .success(let grant):
            guard !grant.reaches(place) else { return nil }
            doorkeeper.note(.storeScope, of: grant, call.path)
            return .outOfScope(grant)
        }
    }

    private func problem(_ objection: CommandObjection) -> Problem {
        switch objection {
        case .role(let grant): .roleForbids(grant)
        case .scope(let grant): .outOfScope(grant)
        case .refused(let refusal): Problem(refusal)
        case .unreadable(let failure): problem(failure)
        }
    }
}

extension IncomingRequest {
    fileprivate func asked(by grant: AccessGrant) -> IncomingRequest {
        var asked = self
        asked.request = request.asked(by: grant)
        return asked
    }
}
