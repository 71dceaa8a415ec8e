import JournalFeed
import Ledger
import LedgerDatabase
import Logging
import NIOCore
import NetSupport
import NodeInterface
import Raft
import RaftLog
import RaftTransport
import Replica
import SQLiteSupport

/// The log and the database beside the loop: what they report, and when a transaction closes.
extension ReplicaLoop {
    func logBecameDurable(_ ticket: Ticket) {
        guard !isStopped else { return }
        isLogFull = false
        // The core wants the new state before it hears that its installation is durable.
        if let exchange, ticket >= exchange.ticket {
            self.exchange?.durableTicket = ticket
            return
        }
        step(.storageDone(ticket))
    }

    func logFailed(_ ticket: Ticket, _ error: LogError) {
        guard !isStopped else { return }
        logger.critical("log failed", metadata: ["log.error": "\(error)"])
        logFailure = error
        step(.storageFailed(ticket))
    }

    func logWaitsForSpace(_ reason: String) {
        isLogFull = true
        logger.error("log disk full", metadata: ["log.error": "\(reason)"])
    }

    /// SQLite has everything up to `position`, in one transaction with the position itself.
    func stored(_ generation: UInt64, through position: Position, epoch: UInt64) {
        guard !isStopped, !isDamaged, epoch == storeEpoch else { return }
        databaseMonitor.committed(at: SystemClock.monotonic())
        admission.stored()
        storedPosition = max(storedPosition, position)
        core.state.committed(through: generation)
        noteStored()
        considerPause()
    }

    func storeStalled(_ error: DatabaseError, epoch: UInt64) {
        guard epoch == storeEpoch else { return }
        databaseMonitor.failed(error)
        logger.error("database can't be written now", metadata: ["store.error": "\(error)"])
    }

    /// Everything up to `position` survives a loss of power without the log.
    func checkpointed(through position: Position, epoch: UInt64) {
        guard !isStopped, epoch == storeEpoch else { return }
        checkpointedPosition = max(checkpointedPosition, position)
        compactLog()
    }

    func storeFailed(_ error: DatabaseError, epoch: UInt64) {
        guard epoch == storeEpoch else { return }
        stateFailed(error)
    }

    func digested(_ digest: LedgerDigest) {
        digests.add(digest, keeping: limits.digestsRetained)
    }

    /// Too many want one at once, or it kept the write-ahead log for too long.
    func digestGivenUp(_ position: Position) { digests.giveUp(position) }

    /// A transaction ends after a time or after so many entries, whichever is first.
    func sealIfDue() {
        guard !isStateAway else { return }
        let entries = core.unsealedEntries
        if entries > 0, !withCore({ $0.state.isBacklogFull }) {
            let now = SystemClock.monotonic()
            let weight = limits.weight(entries: entries, bytes: withCore { $0.state.unsealedBytes })
            if weight >= limits.sealEntries || now >= nextSeal {
                let pause = SealTurns.pause(
                    of: core.id,
                    among: core.configuration.configuration.members,
                    period: UInt64(limits.sealMilliseconds) * 1_000,
                    wallMicroseconds: SystemClock.wallMicroseconds()
                )
                nextSeal = now.advanced(byNanoseconds: pause * 1_000)
                core.seal()
            }
        }
        writeSealed()
        considerPause()
    }

    private func writeSealed() {
        for sealed in core.takeSealed() {
            noteSealed(sealed)
            if sealed.isBoundary { digests.begin(sealed.position) }
            store.write(sealed.transaction, boundary: sealed.isBoundary ? sealed.position : nil)
        }
        digests.pass(withCore { $0.takenThrough })
    }

    /// Puts off further applying for as long as ``ApplyBrake`` says.
    func brake(after entries: Int) {
        let wait = ApplyBrake.microseconds(
            after: entries,
            unstored: unstoredWeight,
            of: limits.unstoredEntriesMax
        )
        guard wait > 0 else { return }
        isApplyBraked = true
        eventLoop.assumeIsolated().scheduleTask(in: .microseconds(Int64(wait))) { [self] in
            isApplyBraked = false
            scheduleTurn()
        }
    }

    /// The database may lag only so far behind the answers.
    func considerPause() {
        let mustPause = unstoredWeight >= limits.unstoredEntriesMax
        let mayResume = unstoredWeight <= limits.unstoredEntriesMax / 2
        if isApplyPaused ? mayResume : mustPause {
            isApplyPaused.toggle()
            step(.applyPaused(isApplyPaused))
        }
    }

    // MARK: - Reading the log

    func load(_ request: LoadRequest) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        log.read(
            from: request.from,
            through: request.through,
            bytesMax: request.payloadBytesMax,
            then: { [eventLoop] entries in
                eventLoop.execute {
                    bound.value.step(
                        .entriesLoaded(
                            LoadedEntries(
                                peer: request.peer,
                                from: request.from,
                                entries: entries
                            )
                        )
                    )
                }
            },
            orFail: { [eventLoop] error in
                eventLoop.execute { bound.value.stopAfter(ReplicaHalt(error)) }
            }
        )
    }

    func loadToApply(_ range: ClosedRange<LogIndex>) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        log.read(
            from: range.lowerBound,
            through: range.upperBound,
            bytesMax: 8 << 20,
            then: { [eventLoop] entries in
                eventLoop.execute { bound.value.step(.entriesToApply(entries)) }
            },
            orFail: { [eventLoop] error in
                eventLoop.execute { bound.value.stopAfter(ReplicaHalt(error)) }
            }
        )
    }

    // MARK: - The end

    /// Stops because going on could break a promise; the owner ends the process.
    func stopAfter(_ halt: ReplicaHalt) {
        guard !isStopped else { return }
        var halt = halt
        // The core knows only that a write has failed; the cause decides whether a person must look.
        if case .consensus(.storageFailed) = halt, let logFailure { halt = ReplicaHalt(logFailure) }
        logger.critical("node halts", metadata: ["halt": "\(halt.explanation)"])
        failEverything()
        onHalt(halt)
    }

    /// Stops in good order: what is applied reaches the database before the files close, if the log has it in time.
    func stop(by latest: NIODeadline = .now() + .seconds(1), _ done: @escaping @Sendable () -> Void)
    {
        guard !isStopped else {
            done()
            return
        }
        if !isStateAway {
            if core.entriesAheadOfLog > 0 || core.owesLastAnswers, .now() < latest {
                eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(1)) { [self] in
                    stop(by: latest, done)
                }
                return
            }
            core.seal()
            writeSealed()
        }
        saveMarks()
        failEverything()
        // It has the database open, which is to be closed whole.
        if let nothing = try? SQLiteLedgerState.placeholder() { core.state = nothing }
        network.shutdown().whenComplete { [log, store, snapshots] _ in
            snapshots.close {
                store.close {
                    log.close {
                        done()
                    }
                }
            }
        }
    }

    func failReaders() {
        let readers = self.readers
        self.readers = [:]
        for reader in readers.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            reader.value(.notReady)
        }
    }

    private func failEverything() {
        isStopped = true
        ticker?.cancel()
        rest.close()
        for submission in submissions.removeAll() {
            submission.done(submission.index, .result(.unknown))
        }
        admit()
        failReaders()
        endOverdueRecalls()
        let admins = self.admins
        self.admins = [:]
        for admin in admins.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            admin.value(.unknown)
        }
        failSlicedReads()
        digests.failAll()
        shared.changes.end()
        marks.expire(now: .distantFuture)
        abandonStatusQueries()
        publishStatus()
    }
}
