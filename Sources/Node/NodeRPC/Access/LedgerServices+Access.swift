import Access
import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Authorization of gRPC calls, which happens before any data is read.
extension LedgerServices {
    /// Checks a call against its method's permission before the handler runs, and returns the refusal, if any.
    func admit(_ call: GRPCServerCall) -> GRPCStatus? {
        authorizer == nil ? nil : admit(call, to: MethodPermissions.need(of: call.path))
    }

    /// Returns the refusal if the caller lacks the permission `need`.
    func admit(_ call: GRPCServerCall, to need: AccessNeed) -> GRPCStatus? {
        guard let authorizer, need != .nothing else { return nil }
        switch caller(call, authorizer, to: need) {
        case .failure(let problem): return GRPCStatus(problem)
        case .success(let grant):
            if grant.name != .anonymous { call.markCallerAuthenticated() }
            return nil
        }
    }

    /// Returns the caller's grant if it has the permission `need`; must run on the call's event loop.
    private func caller(
        _ call: GRPCServerCall,
        _ authorizer: Authorizer,
        to need: AccessNeed
    ) -> Result<AccessGrant, Problem> {
        do throws(Authorizer.AuthorizationError) {
            return .success(
                try authorizer.authorize(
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

    /// Returns the grant that decides what an admitted caller sees, or nil if access control is off.
    ///
    /// A caller whose grant was revoked after its admission counts as a visitor. Call this on the call's event loop.
    func viewer(of call: GRPCServerCall) -> AccessGrant? {
        authorizer.map {
            $0.grant(on: call.channel, token: call.token)
                ?? AccessGrant(name: .anonymous, role: .reader, locations: [], tokens: [])
        }
    }

    /// The sender of a message with commands.
    struct Requester: Sendable {
        /// The sender's grant, or the reason why it may not send commands; nil if access control is off.
        let grant: Result<AccessGrant, Problem>?
        /// The cart secret that the sender presented, not yet validated.
        let cartSecret: String?
        let origin: RequestOrigin
        var options: SubmitOptions
        let naming: ItemNaming
    }

    /// Identifies a call's sender, and must run on the call's event loop.
    ///
    /// It is called for every message, so that a revocation also applies to open sessions.
    func requester(of call: GRPCServerCall) -> Requester {
        let secret = call.header(CartToken.metadataName)
        return Requester(
            grant: authorizer.map { caller(call, $0, to: secret == nil ? .commands : .carts) },
            cartSecret: secret,
            origin: origin(of: call),
            options: SubmitOptions(connection: ObjectIdentifier(call.channel)),
            naming: naming(for: call)
        )
    }

    /// Authorizes and submits commands, and calls `completion` once for each, on any thread.
    ///
    /// Every command passes through here, whether it comes alone or in a Batch or Session. Any thread may call this.
    func submit(
        _ incoming: [IncomingRequest],
        by requester: Requester,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        let (measures, naming) = (node.measures, requester.naming)
        submitIfAllowed(incoming, by: requester, deadline: deadline) {
            completion($0, measures.labelled(naming($1)))
        }
    }

    private func submitIfAllowed(
        _ incoming: [IncomingRequest],
        by requester: Requester,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        let grant: AccessGrant?
        do throws(Problem) {
            grant = try requester.grant?.get()
        } catch {
            for index in incoming.indices { completion(index, .failed(error)) }
            return
        }
        if let secret = requester.cartSecret {
            let requests = grant.map { grant in incoming.map { $0.asked(by: grant) } } ?? incoming
            return submit(
                requests,
                ofCart: secret,
                by: grant,
                from: requester.origin,
                deadline,
                completion
            )
        }
        let completion = auditingGrants(in: incoming, by: grant, from: requester.origin, completion)
        guard let authorizer, let grant else {
            return submit(
                incoming,
                options: requester.options,
                deadline: deadline,
                completion: completion
            )
        }
        var indices: [Int] = []
        for (index, one) in incoming.enumerated() {
            let operation = one.request.command.kind.word
            let unchecked: Set<CommandReach>
            do throws(CommandAuthorizationError) {
                unchecked = try authorizer.reach(
                    of: one.request.command,
                    by: grant,
                    operation,
                    from: requester.origin
                )
            } catch {
                completion(index, .failed(problem(error)))
                continue
            }
            // An anonymous caller without a cart secret can't prove that a hold is its own.
            guard grant.name != .anonymous else {
                authorizer.recordDenial(
                    .unauthenticated,
                    of: grant,
                    operation,
                    from: requester.origin
                )
                completion(index, .failed(.cartSecretMissing))
                continue
            }
            guard !unchecked.isEmpty else {
                indices.append(index)
                continue
            }
            authorizer.check(
                unchecked,
                of: grant,
                operation,
                from: requester.origin,
                on: node,
                deadline: deadline
            ) { denial in
                if let denial { return completion(index, .failed(problem(denial))) }
                submit([one.asked(by: grant)], options: requester.options, deadline: deadline) {
                    completion(index, $1)
                }
            }
        }
        submit(
            indices.map { incoming[$0].asked(by: grant) },
            options: requester.options,
            deadline: deadline
        ) {
            [indices] offset, result in
            completion(indices[offset], result)
        }
    }

    /// Returns the refusal of a first grant that would lock its sender out.
    func lockout(by incoming: IncomingRequest, from call: GRPCServerCall) -> Problem? {
        guard case .setAccess(let change) = incoming.request.command, let installedAuthorizer
        else { return nil }
        return installedAuthorizer.lockout(
            by: change,
            token: call.token,
            certificate: installedAuthorizer.certificateName(call.channel)
        ).map { Problem(InvalidRequest(violations: [$0])) }
    }

    /// Reduces a node's status to what `/readyz` shows, unless the caller may read `/v1/cluster`.
    func visible(
        _ status: ProtoGetStatusResponse,
        to call: GRPCServerCall
    ) -> ProtoGetStatusResponse {
        guard let grant = viewer(of: call), !grant.allows(.operations) else { return status }
        var visible = ProtoGetStatusResponse()
        // Agents, imports and followers of the journal check that they still talk to the same ledger.
        if grant.allows(.named) {
            visible.clusterID = status.clusterID
            visible.ledgerID = status.ledgerID
        }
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

    /// Returns whether the caller's heartbeat may be answered from memory; if not, the normal write path decides.
    func maySendHeartbeat(_ incoming: IncomingRequest, from call: GRPCServerCall) -> Bool {
        guard let known = requester(of: call).grant else { return true }
        guard case .success(let grant) = known else { return false }
        return grant.reachToCheck(of: incoming.request.command)?.isEmpty ?? false
    }

    /// Returns the refusal unless the caller may see this location, as an admin or as the store that it belongs to.
    func denial(to call: GRPCServerCall, at location: LocationID) -> Problem? {
        guard let authorizer else { return nil }
        switch caller(call, authorizer, to: .shop) {
        case .failure(let problem): return problem
        case .success(let grant):
            guard !grant.reaches(location) else { return nil }
            authorizer.recordDenial(.storeScope, of: grant, call.path, from: origin(of: call))
            return .outOfScope(grant)
        }
    }

    /// Returns the refusal unless the caller's role may send a command that concerns no particular location.
    func denial(to call: GRPCServerCall, of command: Command) -> Problem? {
        guard let authorizer, let grant = viewer(of: call) else { return nil }
        do throws(CommandAuthorizationError) {
            _ = try authorizer.reach(of: command, by: grant, call.path, from: origin(of: call))
            return nil
        } catch {
            return problem(error)
        }
    }

    private func problem(_ denial: CommandAuthorizationError) -> Problem {
        switch denial {
        case .role(let grant): .roleForbids(grant)
        case .scope(let grant): .outOfScope(grant)
        case .refused(let refusal): Problem(refusal)
        case .unreadable(let failure): problem(failure)
        }
    }
}

extension GRPCServerCall {
    /// The digest of the token in the call's `authorization` header.
    var token: TokenDigest? { header("authorization").map { TokenDigest(authorization: $0) } }
}

extension IncomingRequest {
    fileprivate func asked(by grant: AccessGrant) -> IncomingRequest {
        var asked = self
        asked.request = request.asked(by: grant)
        return asked
    }
}
