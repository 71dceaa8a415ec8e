// swift-format-ignore-file
// A row a reason: its word, gRPC's code, HTTP's status, what the client should do, and its text;
// in Portuguese too where /docs shows it.
import Ledger

/// Refusals: the ledger said no.
extension Reason {
    public static let insufficientStock = refusal("INSUFFICIENT_STOCK", .failedPrecondition, 409, .change, "There is not enough stock", of: [.reserve, .sell, .markUnavailable, .adjust, .fulfill, .shipTransfer], pt: "Não há estoque suficiente")
    public static let itemNotFound = refusal("ITEM_NOT_FOUND", .notFound, 404, .change, "The item does not exist", of: anyCommand, pt: "O produto não existe")
    public static let itemArchived = refusal("ITEM_ARCHIVED", .failedPrecondition, 409, .change, "The item is no longer sold", of: anyCommand, pt: "O produto não é mais vendido")
    public static let barcodeTaken = refusal("BARCODE_TAKEN", .alreadyExists, 409, .change, "Another item has that barcode", of: [.upsertItem], pt: "Outro produto tem esse código de barras")
    public static let locationNotFound = refusal("LOCATION_NOT_FOUND", .notFound, 404, .change, "The location does not exist", of: anyCommand, pt: "O local não existe")
    public static let locationClosed = refusal("LOCATION_CLOSED", .failedPrecondition, 409, .change, "The location is closed", of: anyCommand, pt: "O local está fechado")
    public static let reservationNotFound = refusal("RESERVATION_NOT_FOUND", .notFound, 404, .change, "The reservation does not exist", of: [.reserve, .extend, .confirm, .release, .fulfill, .returnGoods, .markPaid], pt: "A reserva não existe")
    public static let reservationExists = refusal("RESERVATION_EXISTS", .alreadyExists, 409, .change, "There is such a reservation already", of: [.reserve], pt: "Essa reserva já existe")
    public static let reservationExpired = refusal("RESERVATION_EXPIRED", .failedPrecondition, 409, .change, "The hold has run out, and its stock has gone", of: [.extend, .confirm, .release, .fulfill, .markPaid], pt: "A reserva venceu, e seu estoque acabou")
    public static let reservationClosed = refusal("RESERVATION_CLOSED", .failedPrecondition, 409, .change, "The reservation has ended or is confirmed", of: [.reserve, .extend, .confirm, .release, .fulfill, .markPaid], pt: "A reserva terminou ou está confirmada")
    public static let reservationNotConfirmed = refusal("RESERVATION_NOT_CONFIRMED", .failedPrecondition, 409, .change, "The hold must be confirmed first", of: [.markPaid], pt: "É preciso confirmar a reserva primeiro")
    public static let alreadyPaid = refusal("ALREADY_PAID", .alreadyExists, 409, .change, "The order is already marked as paid", of: [.markPaid], pt: "O pedido já está marcado como pago")
    public static let maxTTLReached = refusal("MAX_TTL_REACHED", .failedPrecondition, 409, .change, "The hold can't be kept any longer", of: [.extend], pt: "A reserva não pode durar mais")
    public static let holdQuotaExceeded = refusal("HOLD_QUOTA_EXCEEDED", .resourceExhausted, 429, .wait(seconds: 1), "The cart has too many open holds", of: [.reserve, .confirm], pt: "O carrinho tem reservas abertas demais")
    public static let exceedsOpenQuantity = refusal("EXCEEDS_OPEN_QUANTITY", .failedPrecondition, 409, .change, "That is more than is open", of: [.fulfill], pt: "É mais do que está em aberto")
    public static let versionMismatch = refusal("VERSION_MISMATCH", .aborted, 409, .reread, "An edit of another version", of: [])
    public static let exceedsUnavailable = refusal("EXCEEDS_UNAVAILABLE", .failedPrecondition, 409, .change, "That is more than is unavailable", of: [.writeOff], pt: "É mais do que está indisponível")
    public static let saleNotFound = refusal("SALE_NOT_FOUND", .notFound, 404, .change, "The sale does not exist", of: [.returnGoods], pt: "A venda não existe")
    public static let saleExists = refusal("SALE_EXISTS", .alreadyExists, 409, .change, "There is such a sale already", of: [.sell], pt: "Essa venda já existe")
    public static let exceedsSoldQuantity = refusal("EXCEEDS_SOLD_QUANTITY", .failedPrecondition, 409, .change, "That is more than was sold", of: [.returnGoods], pt: "É mais do que foi vendido")
    public static let countOutdated = refusal("COUNT_OUTDATED", .aborted, 409, .reread, "Every line was counted against another version", of: [])
    public static let transferNotFound = refusal("TRANSFER_NOT_FOUND", .notFound, 404, .change, "The transfer does not exist", of: [.shipTransfer, .receiveTransfer], pt: "A transferência não existe")
    public static let transferExists = refusal("TRANSFER_EXISTS", .alreadyExists, 409, .change, "There is such a transfer already", of: [.createTransfer], pt: "Essa transferência já existe")
    public static let transferClosed = refusal("TRANSFER_CLOSED", .failedPrecondition, 409, .change, "The transfer is over", of: [.shipTransfer, .receiveTransfer], pt: "A transferência terminou")
    public static let exceedsRequested = refusal("EXCEEDS_REQUESTED", .failedPrecondition, 409, .change, "That is more than is to be shipped", of: [.shipTransfer], pt: "É mais do que há para enviar")
    public static let exceedsInTransit = refusal("EXCEEDS_IN_TRANSIT", .failedPrecondition, 409, .change, "That is more than is on its way", of: [.receiveTransfer], pt: "É mais do que está a caminho")
    public static let batchRefused = refusal("BATCH_REFUSED", .failedPrecondition, 409, .change, "A command of a batch was refused, and so all of it", of: [])
    public static let reasonRequired = refusal("REASON_REQUIRED", .invalidArgument, 400, .change, "It must be said why", of: [.adjust], pt: "É preciso dizer o motivo")
    public static let quantityOverflow = refusal("QUANTITY_OVERFLOW", .failedPrecondition, 409, .change, "More than can be counted", of: anyCommand, pt: "Mais do que é possível contar")
    public static let quantityUnusual = refusal("QUANTITY_UNUSUAL", .failedPrecondition, 409, .change, "More than the location's bound, and not said to be meant", of: [.receive, .adjust, .count], pt: "Acima do limite do local, sem confirmação")
    public static let stockRemains = refusal("STOCK_REMAINS", .failedPrecondition, 409, .change, "There is stock left", of: [.upsertItem, .upsertLocation], pt: "Ainda há estoque")
    public static let idempotencyKeyReused = refusal("IDEMPOTENCY_KEY_REUSED", .invalidArgument, 422, .change, "The requestId was used for something else", of: anyCommand, pt: "O requestId foi usado para outra coisa")
    public static let storeNotRegistered = refusal("STORE_NOT_REGISTERED", .notFound, 404, .change, "No agent was ever registered there", of: [], pt: "Nunca houve agente registrado ali")
    public static let storeTaken = refusal("STORE_TAKEN", .failedPrecondition, 409, .askAdmin, "Another agent holds the store", of: [])
    public static let storeFrozen = refusal("STORE_FROZEN", .failedPrecondition, 409, .askAdmin, "The store must be set up anew before it can sell", of: [])
    public static let epochFenced = refusal("EPOCH_FENCED", .failedPrecondition, 409, .reread, "The agent speaks in an epoch that is over", of: [])
    public static let sequenceGap = refusal("SEQUENCE_GAP", .outOfRange, 409, .reread, "Facts are missing", of: [])
    public static let forked = refusal("FORKED", .failedPrecondition, 409, .askAdmin, "Another chain than the one that was taken in: the store is frozen", of: [])
    public static let staleEpoch = refusal("STALE_EPOCH", .failedPrecondition, 409, .reread, "Rights of another epoch", of: [])
    public static let conflictNotFound = refusal("CONFLICT_NOT_FOUND", .notFound, 404, .change, "No such conflict is open", of: [])
    public static let conflictStands = refusal("CONFLICT_STANDS", .failedPrecondition, 409, .change, "The conflict ends when what is wrong is put right", of: [])
    public static let factNotFound = refusal("FACT_NOT_FOUND", .notFound, 404, .change, "No such fact was put aside", of: [])
}

/// What keeps an admin's change of the cluster from being begun.
extension Reason {
    public static let changeInProgress = Reason("CHANGE_IN_PROGRESS", .failedPrecondition, 409, .reread, "Another change has not ended")
    public static let configurationMoved = Reason("CONFIGURATION_MOVED", .aborted, 409, .reread, "The members are others than those that the caller has seen")
    public static let termNotOpen = Reason("TERM_NOT_OPEN", .unavailable, 503, .retry(seconds: 1), "The leader has only just been elected")
    public static let leadershipMoving = Reason("LEADERSHIP_MOVING", .unavailable, 503, .retry(seconds: 1), "Leadership is on its way to another node")
    public static let nodeNotFound = Reason("NODE_NOT_FOUND", .notFound, 404, .change, "Not a member of the cluster, or not of the kind that the change is about")
    public static let nodeAlreadySo = Reason("NODE_ALREADY_SO", .failedPrecondition, 409, .change, "The node is that already")
    public static let nodeIDRetired = Reason("NODE_ID_RETIRED", .failedPrecondition, 409, .change, "The name was a member's once, and is never used again")
    public static let lastVoter = Reason("LAST_VOTER", .failedPrecondition, 409, .change, "Nobody would have a vote")
    public static let quorumAtRisk = Reason("QUORUM_AT_RISK", .failedPrecondition, 409, .change, "Too few of the voters-to-be live: the cluster could commit nothing any more")
    public static let badAddress = Reason("BAD_ADDRESS", .invalidArgument, 400, .change, "The address is none")
    public static let tooManyMembers = Reason("TOO_MANY_MEMBERS", .failedPrecondition, 409, .change, "More voters or members than a cluster may have")
    public static let memberBehind = Reason("MEMBER_BEHIND", .failedPrecondition, 409, .askAdmin, "A member runs an earlier program, or hasn't said which")
    public static let notAnotherVoter = Reason("NOT_ANOTHER_VOTER", .failedPrecondition, 409, .change, "Only another voter can lead")
}

/// What a read says beyond the refusals.
extension Reason {
    public static let factUnreadable = Reason("FACT_UNREADABLE", .failedPrecondition, 409, .askAdmin, "A fact that was put aside is still none that the node can read")
    public static let offerNotFound = Reason("OFFER_NOT_FOUND", .notFound, 404, .change, "Nothing is different about the item there", pt: "O produto não tem nada de diferente ali")
    public static let storeFailed = Reason("STORE_FAILED", .internal, 500, .askAdmin, "This node's database could not be read", inHTTP: "UNREADABLE", pt: "Não foi possível ler o banco de dados deste nó")
    public static let volumeMissing = Reason("VOLUME_MISSING", .unavailable, 503, .retry(seconds: 5), "This node lacks a volume of old history; another may have it", pt: "Falta a este nó um volume do histórico antigo; outro pode tê-lo")
    public static let notKept = Reason("NOT_KEPT", .outOfRange, 410, .change, "History or changes that old are not kept", pt: "Histórico ou mudanças tão antigos não são guardados")
}

/// Everything that kept a request from the ledger, or its answer from the client.
extension Reason {
    public static let malformed = Reason("MALFORMED", .invalidArgument, 400, .change, "A parameter is missing or wrong", inHTTP: "INVALID_ARGUMENT", pt: "Um parâmetro falta ou está errado")
    public static let notLeader = Reason("NOT_LEADER", .unavailable, 503, .retry(seconds: 1), "No leader is known to this node", inHTTP: "NO_LEADER", pt: "Este nó não conhece nenhum líder")
    public static let noQuorum = Reason("NO_QUORUM", .unavailable, 503, .retry(seconds: 1), "No quorum confirmed the read in time", pt: "Nenhum quórum confirmou a leitura a tempo")
    public static let notReady = Reason("NOT_READY", .unavailable, 503, .retry(seconds: 5), "This node has not loaded its state yet", pt: "Este nó ainda não carregou seu estado")
    public static let overloaded = Reason("OVERLOADED", .resourceExhausted, 503, .retry(seconds: 1), "Too many reads are waiting", pt: "Há leituras demais esperando")
    public static let tooManyConnections = Reason("TOO_MANY_CONNECTIONS", .unavailable, 503, .retry(seconds: 1), "This node has as many connections as it serves", pt: "Este nó está no limite de conexões")
    public static let outcomeUnknown = Reason("OUTCOME_UNKNOWN", .deadlineExceeded, 504, .retry(seconds: 1), "Nobody knows yet whether it was done", pt: "Ainda não se sabe se foi feito")
    public static let stale = Reason("STALE", .unavailable, 503, .retry(seconds: 1), "This node's state is older than asked for", pt: "O estado deste nó é mais antigo que o pedido")
    public static let sessionAhead = Reason("SESSION_AHEAD", .unavailable, 503, .retry(seconds: 1), "This node has not reached the position yet", pt: "Este nó ainda não chegou à posição")
    public static let unauthenticated = Reason("UNAUTHENTICATED", .unauthenticated, 401, .askAdmin, "Who asks must be known here", pt: "É preciso se identificar")
    public static let storeScope = Reason("STORE_SCOPE", .permissionDenied, 403, .askAdmin, "Who asks may do this at other locations", pt: "Quem pede só pode fazer isto em outros locais")
    public static let role = Reason("ROLE", .permissionDenied, 403, .askAdmin, "Who asks may not do this", pt: "Quem pede não pode fazer isto")
}

/// What a client says on its own when a node says nothing.
extension Reason {
    public static let unreachable = Reason("UNREACHABLE", .unavailable, 503, .retry(seconds: 1), "The request never left: no connection, or it was not sent in time")
    public static let connectionLost = Reason("CONNECTION_LOST", .unavailable, 503, .retry(seconds: 1), "The connection broke while the answer was awaited")
    public static let unreadableAnswer = Reason("UNREADABLE_ANSWER", .internal, 500, .askAdmin, "An answer came that this version can't read")
    public static let cancelled = Reason("CANCELLED", .cancelled, 408, .change, "The caller's task was cancelled")
}

/// What only HTTP says, at nodes and at the agents of stores.
extension Reason {
    package static let malformedRequest = Reason("MALFORMED_REQUEST", .invalidArgument, 400, .change, "The request is not valid HTTP", pt: "A requisição não é HTTP válido")
    package static let bodyNotAllowed = Reason("BODY_NOT_ALLOWED", .invalidArgument, 400, .change, "This method takes no body", pt: "Este método não aceita corpo")
    package static let requestTimeout = Reason("REQUEST_TIMEOUT", .deadlineExceeded, 408, .change, "The request took too long to arrive", pt: "A requisição demorou demais para chegar")
    package static let notFound = Reason("NOT_FOUND", .notFound, 404, .change, "There is nothing at this path", pt: "Não há nada neste caminho")
    package static let methodNotAllowed = Reason("METHOD_NOT_ALLOWED", .unimplemented, 405, .change, "The resource does not know this method")
    package static let bodyTooLarge = Reason("BODY_TOO_LARGE", .invalidArgument, 413, .change, "The body is too large", pt: "O corpo é grande demais")
    package static let targetTooLong = Reason("TARGET_TOO_LONG", .invalidArgument, 414, .change, "The request target is too long", pt: "O endereço da requisição é longo demais")
    package static let unsupportedMediaType = Reason("UNSUPPORTED_MEDIA_TYPE", .invalidArgument, 415, .change, "The body must be application/json", pt: "O corpo deve ser application/json")
    package static let headersTooLarge = Reason("HEADERS_TOO_LARGE", .invalidArgument, 431, .change, "The headers are too large", pt: "Os cabeçalhos são grandes demais")
    package static let transferCodingUnknown = Reason("TRANSFER_CODING_UNKNOWN", .unimplemented, 501, .change, "The body must be sent plain or in chunks")
    package static let feedCompacted = Reason("FEED_COMPACTED", .outOfRange, 410, .reread, "Changes behind this cursor are not kept any more", pt: "As mudanças após este cursor não estão mais guardadas")
    package static let tooManyRequests = Reason("TOO_MANY_REQUESTS", .resourceExhausted, 429, .retry(seconds: 1), "Too many reads of this client are waiting", pt: "Há leituras demais deste cliente esperando")
    package static let writesRefused = Reason("WRITES_REFUSED", .unavailable, 503, .retry(seconds: 5), "This node refuses writes", pt: "Este nó recusa gravações")
    package static let crossOrigin = Reason("CROSS_ORIGIN", .permissionDenied, 403, .change, "Pages of other origins may not write", pt: "Páginas de outras origens não podem gravar")
    package static let staffOnly = Reason("STAFF_ONLY", .permissionDenied, 403, .askAdmin, "What shops write isn't taken here from everybody", pt: "Aqui não se aceitam gravações de lojas de qualquer um")
    public static let tooManyHolds = Reason("TOO_MANY_HOLDS", .resourceExhausted, 429, .wait(seconds: 60), "Visitors have as much in their carts as they may", pt: "Os visitantes atingiram o limite dos carrinhos")
    package static let outboxFull = Reason("OUTBOX_FULL", .unavailable, 503, .retry(seconds: 5), "More facts wait for the cluster than may")
    package static let diskFull = Reason("DISK_FULL", .unavailable, 503, .retry(seconds: 5), "The store's disk is full")
    package static let hostUnknown = Reason("HOST_UNKNOWN", .permissionDenied, 403, .askAdmin, "The server is not called that")
}

extension Reason {
    package static let all: [Reason] = [
        .insufficientStock, .itemNotFound, .itemArchived, .barcodeTaken, .locationNotFound, .locationClosed, .reservationNotFound,
        .reservationExists, .reservationExpired, .reservationClosed, .reservationNotConfirmed, .alreadyPaid, .maxTTLReached, .holdQuotaExceeded, .exceedsOpenQuantity,
        .versionMismatch, .exceedsUnavailable, .saleNotFound, .saleExists, .exceedsSoldQuantity, .countOutdated,
        .transferNotFound, .transferExists, .transferClosed, .exceedsRequested, .exceedsInTransit, .batchRefused, .reasonRequired,
        .quantityOverflow, .quantityUnusual, .stockRemains, .idempotencyKeyReused, .storeNotRegistered, .storeTaken, .storeFrozen, .epochFenced,
        .sequenceGap, .forked, .staleEpoch, .conflictNotFound, .conflictStands, .factNotFound, .changeInProgress,
        .configurationMoved, .termNotOpen, .leadershipMoving, .nodeNotFound, .nodeAlreadySo, .nodeIDRetired, .lastVoter,
        .quorumAtRisk, .badAddress, .tooManyMembers, .memberBehind, .notAnotherVoter, .factUnreadable, .offerNotFound, .storeFailed, .volumeMissing, .notKept, .malformed,
        .notLeader, .noQuorum, .notReady, .overloaded, .tooManyConnections, .outcomeUnknown, .stale, .sessionAhead, .unauthenticated, .storeScope,
        .role, .unreachable, .connectionLost, .unreadableAnswer, .cancelled, .malformedRequest, .bodyNotAllowed, .requestTimeout,
        .notFound, .methodNotAllowed, .bodyTooLarge, .targetTooLong, .unsupportedMediaType, .headersTooLarge,
        .transferCodingUnknown, .feedCompacted, .tooManyRequests, .writesRefused, .crossOrigin, .staffOnly,
        .tooManyHolds, .outboxFull, .diskFull, .hostUnknown,
    ]
}
