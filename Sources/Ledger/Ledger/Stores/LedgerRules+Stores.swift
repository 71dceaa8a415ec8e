/// The rules that track which agent is registered for each store, and in which epoch.
extension LedgerRules {
    /// Registers a store's agent, renews its registration, or lets a new agent take over the store.
    static func register<State: LedgerRows>(
        _ command: RegisterStore,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let key = try state.locationKey(command.location) else {
            return .refused(.locationNotFound(command.location))
        }
        let now = state.header.logTime
        guard var agent = try agent(key, &state) else {
            guard try state.locationState(key) != .closed else {
                return .refused(.locationClosed(command.location))
            }
            let agent = StoreAgent(
                location: command.location,
                epoch: 1,
                instance: command.instance,
                settings: command.settings ?? StoreSettings(),
                lastSeen: now
            )
            changes.stores.append(key)
            state.setStoreRecord(.agent(agent), key: .agent(key))
            return .store(agent)
        }
        if agent.instance != command.instance {
            guard command.takeover else {
                return .refused(
                    .storeTaken(command.location, instance: agent.instance, epoch: agent.epoch)
                )
            }
            guard agent.epoch < LedgerLimits.epochMax else {
                return .refused(.storeFrozen(command.location))
            }
            closeEpoch(agent, key, &state)
            agent.epoch += 1
            agent.instance = command.instance
            agent.state = .active
            agent.lastSequence = 0
            agent.lastHash = .start
            agent.sourceHealth = SourceHealth()
            agent.knownThrough = LogTime(microseconds: 0)
            agent.link.set(isConnected: false, at: state.header.position)
            changes.stores.append(key)
            state.setStoreRecord(nil, key: .fork(key))
        } else if agent.state == .frozen {
            // After a fork, two databases share this instance id, and the ledger can't tell which one is calling.
            return .refused(.storeFrozen(command.location))
        }
        agent.settings = command.settings ?? agent.settings
        agent.lastSeen = now
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        return .store(agent)
    }

    /// Marks a store as disconnected, unless its agent has been active since it timed out.
    static func disconnect<State: LedgerRows>(
        _ command: DisconnectStore,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let key = try state.locationKey(command.location) else {
            return .refused(.locationNotFound(command.location))
        }
        guard var agent = try agent(key, &state) else {
            return .refused(.storeNotRegistered(command.location))
        }
        guard agent.version == command.expectedVersion, agent.link.isConnected else {
            return .refused(.versionMismatch(current: agent.version))
        }
        agent.link.set(isConnected: false, at: state.header.position)
        agent.knownThrough = max(
            agent.knownThrough,
            min(command.knownThrough, state.header.logTime)
        )
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        changes.stores.append(key)
        return .store(agent)
    }

    /// Records the last accepted fact of the agent's current epoch, which is about to end.
    static func closeEpoch<State: LedgerRows>(
        _ agent: StoreAgent,
        _ key: LocationKey,
        _ state: inout State
    ) {
        let closed = ClosedEpoch(
            instance: agent.instance,
            lastSequence: agent.lastSequence,
            lastHash: agent.lastHash
        )
        state.setStoreRecord(.closedEpoch(closed), key: .closedEpoch(key, agent.epoch))
    }

    static func agent<State: LedgerRows>(
        _ key: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> StoreAgent? {
        guard case .agent(let agent)? = try state.storeRecord(.agent(key)) else { return nil }
        return agent
    }

    /// Returns a store's allotment of an item in `epoch`, in which units from earlier epochs count as frozen.
    static func allotment<State: LedgerRows>(
        _ key: LevelKey,
        epoch: UInt32,
        _ state: inout State
    ) throws(State.Failure) -> Allotment {
        guard case .allotment(let allotment)? = try state.storeRecord(.allotment(key)) else {
            return Allotment(epoch: epoch)
        }
        return allotment.rolled(to: epoch)
    }

    /// Stores an allotment, and adds `change` to the agent's total of allotted units.
    static func set<State: LedgerRows>(
        _ allotment: Allotment,
        _ key: LevelKey,
        change: Quantity,
        of agent: inout StoreAgent,
        _ state: inout State
    ) {
        agent.allottedUnits += change
        state.setStoreRecord(.allotment(allotment), key: .allotment(key))
    }
}

extension StoreAgent {
    /// Whether the total of the store's allotments still fits into 64 bits after this change.
    func canAllot(_ change: Quantity) -> Bool {
        !allottedUnits.addingReportingOverflow(change).overflow
    }
}
