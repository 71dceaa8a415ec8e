import Access
import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import Node

/// Whoever calls is let in, or not, before anything is looked up.
extension LedgerServices {
    /// Looks at each call before its method does.
    func admit(_ call: GRPCServerCall) -> GRPCStatus? {
        admit(call, to: MethodNeeds.need(of: call.path))
    }

    /// Returns the refusal if the caller may not use what has this need.
    func admit(_ call: GRPCServerCall, to need: AccessNeed) -> GRPCStatus? {
        guard let doorkeeper, need != .nothing else { return nil }
        switch caller(call, doorkeeper, to: need) {
        case .failure(let problem): return GRPCStatus(problem)
        case .success(let grant):
            if grant.name != .anonymous { call.markCallerAuthenticated() }
            return nil
        }
    }

    /// Who calls, if they may use what has this need; only on the call's loop.
    private func caller(
        _ call: GRPCServerCall,
        _ doorkeeper: Doorkeeper,
        to need: AccessNeed
    ) -> Result<AccessGrant, Problem> {
        do throws(Doorkeeper.Objection) {
            return .success(
                try doorkeeper.admit(
                    on: call.channel,
                    token: call.token,
                    to: need,
                    call.path,
                    from: origin(of: call)
                )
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

    /// The sender of a message with commands.
    struct Asker: Sendable {
        /// Its grant, or why it may send no commands; nil where everybody may do everything.
        let grant: Result<AccessGrant, Problem>?
        /// The text that it presents as a cart's secret.
        let cartSecret: String?
        let origin: RequestOrigin
    }

    /// Looked up for each message, on the call's loop: what was taken from somebody is taken from open sessions, too.
    func asker(of call: GRPCServerCall) -> Asker {
        let secret = call.header(CartToken.metadataName)
        return Asker(
            grant: doorkeeper.map { caller(call, $0, to: secret == nil ? .commands : .carts) },
            cartSecret: secret,
            origin: origin(of: call)
        )
    }

    /// Has done what the caller may ask for; the completion is called once for each, both on any thread.
    ///
    /// Every command passes through here, alone or from a Batch or a Session.
    func submit(
        _ incoming: [IncomingRequest],
        by asker: Asker,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        let grant: AccessGrant?
        do throws(Problem) {
            grant = try asker.grant?.get()
        } catch {
            for index in incoming.indices { completion(index, .failed(error)) }
            return
        }
        if let secret = asker.cartSecret {
            let requests = grant.map { grant in incoming.map { $0.asked(by: grant) } } ?? incoming
            return submit(
                requests,
                ofCart: secret,
                by: grant,
                from: asker.origin,
                deadline,
                completion
            )
        }
        let completion = auditingGrants(in: incoming, by: grant, from: asker.origin, completion)
        guard let doorkeeper, let grant else {
            return submit(incoming, deadline: deadline, completion: completion)
        }
        var places: [Int] = []
        for (index, one) in incoming.enumerated() {
            let asked = one.request.command.kind.word
            let rest: Set<CommandReach>
            do throws(CommandObjection) {
                rest = try doorkeeper.reach(
                    of: one.request.command,
                    by: grant,
                    asked,
                    from: asker.origin
                )
            } catch {
                completion(index, .failed(problem(error)))
                continue
            }
            // Without a name or a cart's secret, nothing shows that a hold is the caller's own.
            guard grant.name != .anonymous else {
                doorkeeper.note(.unauthenticated, of: grant, asked, from: asker.origin)
                completion(index, .failed(.cartSecretMissing))
                continue
            }
            guard !rest.isEmpty else {
                places.append(index)
                continue
            }
            doorkeeper.check(
                rest,
                of: grant,
                asked,
                from: asker.origin,
                on: node,
                deadline: deadline
            ) { objection in
                if let objection { return completion(index, .failed(problem(objection))) }
                submit([one.asked(by: grant)], deadline: deadline) { completion(index, $1) }
            }
        }
        submit(places.map { incoming[$0].asked(by: grant) }, deadline: deadline) {
            [places] place, result in
            completion(places[place], result)
        }
    }

    /// Reduces a node's status to what `/readyz` shows, if the caller is a visitor.
    func visible(
        _ status: ProtoGetStatusResponse,
        to call: GRPCServerCall
    ) -> ProtoGetStatusResponse {
        guard let doorkeeper,
            doorkeeper.grant(on: call.channel, token: call.token)?.allows(.named) != true
        else { return status }
        var visible = ProtoGetStatusResponse()
        visible.ready = status.ready
        visible.nodeID = status.nodeID
        visible.role = status.role
        visible.term = status.term
        if status.hasLeaderID { visible.leaderID = status.leaderID }
        visible.commitPosition = status.commitPosition
        visible.appliedPosition = status.appliedPosition
        visible.storedPosition = status.storedPosition
        if status.hasStalenessMs { visible.stalenessMs = status.stalenessMs }
        visible.writeRefusal = status.writeRefusal
        return visible
    }

    /// Whether what is answered without the log may be: otherwise the usual way says why not.
    func mayHear(_ incoming: IncomingRequest, from call: GRPCServerCall) -> Bool {
        guard let known = asker(of: call).grant else { return true }
        guard case .success(let grant) = known else { return false }
        return grant.reachToCheck(of: incoming.request.command)?.isEmpty ?? false
    }

    /// Why a caller isn't told of a location; an admin is, and a store of its own ones.
    func objection(to call: GRPCServerCall, at place: LocationID) -> Problem? {
        guard let doorkeeper else { return nil }
        switch caller(call, doorkeeper, to: .shop) {
        case .failure(let problem): return problem
        case .success(let grant):
            guard !grant.reaches(place) else { return nil }
            doorkeeper.note(.storeScope, of: grant, call.path, from: origin(of: call))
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

extension GRPCServerCall {
    /// The token that the caller shows.
    var token: TokenDigest? { header("authorization").map { TokenDigest(authorization: $0) } }
}

extension IncomingRequest {
    fileprivate func asked(by grant: AccessGrant) -> IncomingRequest {
        var asked = self
        asked.request = request.asked(by: grant)
        return asked
    }
}
