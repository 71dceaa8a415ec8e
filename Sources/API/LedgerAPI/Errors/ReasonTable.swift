// swift-format-ignore-file
// Each row has a reason's identifier, gRPC code, HTTP status, advice to the client and title. Reasons that /docs shows
// also have a Portuguese title. After a change, run Errors/generate to update docs/errors.md.
import Ledger

/// Refusals by the ledger's rules.
extension Reason {
    public static let insufficientStock = refusal("INSUFFICIENT_STOCK", .failedPrecondition, 409, .change, "There is not enough stock", of: [.reserve, .confirm, .moveOrder, .sell, .markUnavailable, .adjust, .fulfill, .shipTransfer, .reverseDelivery], pt: "Não há estoque suficiente")
    public static let itemNotFound = refusal("ITEM_NOT_FOUND", .notFound, 404, .change, "The item does not exist", of: anyCommand, pt: "O produto não existe")
    public static let itemArchived = refusal("ITEM_ARCHIVED", .failedPrecondition, 409, .change, "The item is no longer sold", of: anyCommand, pt: "O produto não é mais vendido")
    public static let barcodeTaken = refusal("BARCODE_TAKEN", .alreadyExists, 409, .change, "Another item has that barcode", of: [.upsertItem], pt: "Outro produto tem esse código de barras")
    public static let locationNotFound = refusal("LOCATION_NOT_FOUND", .notFound, 404, .change, "The location does not exist", of: anyCommand, pt: "O local não existe")
    public static let locationClosed = refusal("LOCATION_CLOSED", .failedPrecondition, 409, .change, "The location is closed", of: anyCommand, pt: "O local está fechado")
    public static let reservationNotFound = refusal("RESERVATION_NOT_FOUND", .notFound, 404, .change, "The reservation does not exist", of: [.reserve, .extend, .confirm, .release, .fulfill, .returnGoods, .markPaid, .moveOrder, .decideOrder, .reportMissing, .refundOrder, .waiveBalance, .takeBackPayment], pt: "A reserva não existe")
    public static let reservationExists = refusal("RESERVATION_EXISTS", .alreadyExists, 409, .change, "A reservation with this id already exists", of: [.reserve, .bookPaidOrder], pt: "Já existe uma reserva com este id")
    public static let reservationExpired = refusal("RESERVATION_EXPIRED", .failedPrecondition, 409, .change, "The hold has expired, and its stock is no longer reserved", of: [.extend, .confirm, .release, .fulfill, .markPaid, .moveOrder, .reportMissing, .refundOrder, .waiveBalance, .returnGoods], pt: "A reserva expirou, e seu estoque não está mais reservado")
    public static let reservationClosed = refusal("RESERVATION_CLOSED", .failedPrecondition, 409, .change, "The reservation has ended or is already confirmed", of: [.reserve, .extend, .confirm, .release, .fulfill, .markPaid, .moveOrder, .reportMissing], pt: "A reserva foi encerrada ou já está confirmada")
    public static let reservationNotConfirmed = refusal("RESERVATION_NOT_CONFIRMED", .failedPrecondition, 409, .change, "The hold or request must be confirmed first", of: [.markPaid, .fulfill, .moveOrder, .reportMissing, .refundOrder, .waiveBalance], pt: "É preciso confirmar a reserva ou a solicitação primeiro")
    public static let alreadyPaid = refusal("ALREADY_PAID", .alreadyExists, 409, .change, "The order is already marked as paid", of: [.markPaid], pt: "O pedido já está marcado como pago")
    public static let priceChanged = refusal("PRICE_CHANGED", .aborted, 409, .reread, "A price has changed since the customer saw it", of: [.confirm], pt: "Um preço mudou desde que o cliente o viu")
    public static let notOverdue = refusal("NOT_OVERDUE", .failedPrecondition, 409, .change, "The order is not overdue for payment", of: [], pt: "O pagamento do pedido não está atrasado")
    public static let orderWaiting = refusal("ORDER_WAITING", .failedPrecondition, 409, .change, "Another change of the order waits for a store", of: [.release, .moveOrder, .bookPaidOrder], pt: "Outra alteração do pedido aguarda uma loja")
    public static let maxTTLReached = refusal("MAX_TTL_REACHED", .failedPrecondition, 409, .change, "The hold has reached its maximum lifetime", of: [.extend], pt: "A reserva atingiu sua duração máxima")
    public static let holdQuotaExceeded = refusal("HOLD_QUOTA_EXCEEDED", .resourceExhausted, 429, .wait(seconds: 1), "The cart has too many open holds", of: [.reserve, .confirm], pt: "O carrinho tem reservas abertas demais")
    public static let exceedsOpenQuantity = refusal("EXCEEDS_OPEN_QUANTITY", .failedPrecondition, 409, .change, "The quantity exceeds what the reservation has left to fulfil", of: [.fulfill, .moveOrder, .reportMissing], pt: "A quantidade excede o que falta entregar da reserva")
    public static let versionMismatch = refusal("VERSION_MISMATCH", .aborted, 409, .reread, "The record has changed since the version that the edit is based on", of: [])
    public static let exceedsUnavailable = refusal("EXCEEDS_UNAVAILABLE", .failedPrecondition, 409, .change, "The quantity exceeds the stock that is marked as unavailable", of: [.writeOff, .reverseDelivery], pt: "A quantidade excede o estoque marcado como indisponível")
    public static let saleNotFound = refusal("SALE_NOT_FOUND", .notFound, 404, .change, "The sale does not exist", of: [.returnGoods], pt: "A venda não existe")
    public static let saleExists = refusal("SALE_EXISTS", .alreadyExists, 409, .change, "A sale with this id already exists", of: [.sell], pt: "Já existe uma venda com este id")
    public static let exceedsSoldQuantity = refusal("EXCEEDS_SOLD_QUANTITY", .failedPrecondition, 409, .change, "The quantity exceeds what was sold and not yet returned", of: [.returnGoods], pt: "A quantidade excede o que foi vendido e ainda não devolvido")
    public static let exceedsPayment = refusal("EXCEEDS_PAYMENT", .failedPrecondition, 409, .change, "The refund exceeds what was paid and not yet refunded", of: [.returnGoods, .refundOrder, .bookPaidOrder], pt: "O reembolso excede o que foi pago e ainda não reembolsado")
    public static let returnExists = refusal("RETURN_EXISTS", .alreadyExists, 409, .change, "A return with this id is already booked", of: [.returnGoods, .refundOrder], pt: "Já existe uma devolução com este id")
    public static let orderNumberTaken = refusal("ORDER_NUMBER_TAKEN", .alreadyExists, 409, .change, "Another order already has this number", of: [.confirm], pt: "Outro pedido já tem este número")
    public static let countOutdated = refusal("COUNT_OUTDATED", .aborted, 409, .reread, "The stock of every line has changed since it was counted", of: [])
    public static let transferNotFound = refusal("TRANSFER_NOT_FOUND", .notFound, 404, .change, "The transfer does not exist", of: [.shipTransfer, .receiveTransfer], pt: "A transferência não existe")
    public static let transferExists = refusal("TRANSFER_EXISTS", .alreadyExists, 409, .change, "A transfer with this id already exists", of: [.createTransfer], pt: "Já existe uma transferência com este id")
    public static let transferClosed = refusal("TRANSFER_CLOSED", .failedPrecondition, 409, .change, "The transfer is closed or cancelled", of: [.shipTransfer, .receiveTransfer], pt: "A transferência foi encerrada ou cancelada")
    public static let exceedsRequested = refusal("EXCEEDS_REQUESTED", .failedPrecondition, 409, .change, "The quantity exceeds what the transfer has left to ship", of: [.shipTransfer], pt: "A quantidade excede o que falta enviar da transferência")
    public static let exceedsInTransit = refusal("EXCEEDS_IN_TRANSIT", .failedPrecondition, 409, .change, "The quantity exceeds what is in transit", of: [.receiveTransfer], pt: "A quantidade excede o que está em trânsito")
    public static let supplierNotFound = refusal("SUPPLIER_NOT_FOUND", .notFound, 404, .change, "The supplier does not exist", of: [.setSupplier, .createPurchaseOrder, .bookInvoice], pt: "O fornecedor não existe")
    public static let supplierExists = refusal("SUPPLIER_EXISTS", .alreadyExists, 409, .change, "Another supplier has this tax id", of: [.setSupplier], pt: "Outro fornecedor tem este CNPJ ou CPF")
    public static let purchaseOrderNotFound = refusal("PURCHASE_ORDER_NOT_FOUND", .notFound, 404, .change, "The purchase order does not exist", of: [.updatePurchaseOrder, .receivePurchase, .bookInvoice, .reverseDelivery, .correctCost], pt: "O pedido de compra não existe")
    public static let purchaseOrderState = refusal("PURCHASE_ORDER_STATE", .failedPrecondition, 409, .change, "The purchase order's state does not allow this", of: [.updatePurchaseOrder, .receivePurchase, .bookInvoice], pt: "A situação do pedido de compra não permite isso")
    public static let exceedsOrdered = refusal("EXCEEDS_ORDERED", .failedPrecondition, 409, .change, "The delivery exceeds what the purchase order and its tolerance allow", of: [.receivePurchase], pt: "A entrega excede o que o pedido de compra e sua tolerância permitem")
    public static let itemNotPriced = refusal("ITEM_NOT_PRICED", .failedPrecondition, 409, .change, "The item has no price", of: [.confirm], pt: "O produto não tem preço")
    public static let skuTaken = refusal("SKU_TAKEN", .alreadyExists, 409, .change, "Another item has or had that SKU", of: [.renameItem], pt: "Outro produto tem ou teve esse SKU")
    public static let deliveryNotFound = refusal("DELIVERY_NOT_FOUND", .notFound, 404, .change, "The journal entry is no delivery that can be corrected", of: [.reverseDelivery, .correctCost, .bookInvoice], pt: "O lançamento não é uma entrega que possa ser corrigida")
    public static let exceedsDelivered = refusal("EXCEEDS_DELIVERED", .failedPrecondition, 409, .change, "The quantity exceeds what the delivery brought, less earlier reversals", of: [.reverseDelivery], pt: "A quantidade excede o que a entrega trouxe, menos os estornos anteriores")
    public static let invoiceNotFound = refusal("INVOICE_NOT_FOUND", .notFound, 404, .change, "The invoice is not booked", of: [.takeBackInvoice], pt: "A nota fiscal não está lançada")
    public static let invoiceExists = refusal("INVOICE_EXISTS", .alreadyExists, 409, .change, "The invoice is already booked", of: [.bookInvoice], pt: "A nota fiscal já foi lançada")
    public static let batchRefused = refusal("BATCH_REFUSED", .failedPrecondition, 409, .change, "One command was refused, so the whole atomic batch was refused", of: [])
    public static let reasonRequired = refusal("REASON_REQUIRED", .invalidArgument, 400, .change, "The command needs a reason", of: [.adjust], pt: "É preciso informar o motivo")
    public static let quantityOverflow = refusal("QUANTITY_OVERFLOW", .failedPrecondition, 409, .change, "The stock would exceed the largest supported quantity", of: anyCommand, pt: "O estoque excederia a maior quantidade permitida")
    public static let quantityUnusual = refusal("QUANTITY_UNUSUAL", .failedPrecondition, 409, .change, "The change exceeds the location's bound and must be confirmed", of: [.receive, .adjust, .count], pt: "A alteração excede o limite do local e precisa ser confirmada")
    public static let measuredItem = refusal("MEASURED_ITEM", .failedPrecondition, 409, .change, "The request was refused before an upgrade because it has a measured item, and this is its stored answer", of: anyCommand, pt: "A requisição foi recusada antes de uma atualização por conter um produto vendido por medida, e esta é a resposta guardada")
    public static let unitFixed = refusal("UNIT_FIXED", .failedPrecondition, 409, .change, "The item is in use, or a store is offline, so its unit and decimal places cannot change", of: [.upsertItem, .changeUnit], pt: "O produto está em uso, ou há uma loja sem conexão, por isso a unidade e as casas decimais não podem mudar")
    public static let stockRemains = refusal("STOCK_REMAINS", .failedPrecondition, 409, .change, "The item or location still has stock", of: [.upsertItem, .upsertLocation], pt: "O produto ou o local ainda tem estoque")
    public static let idempotencyKeyReused = refusal("IDEMPOTENCY_KEY_REUSED", .invalidArgument, 422, .change, "The request id was already used for a different request", of: anyCommand, pt: "O id da requisição já foi usado em outra requisição")
    public static let storeNotRegistered = refusal("STORE_NOT_REGISTERED", .notFound, 404, .change, "No agent has been registered at this location", of: [], pt: "Nenhum agente foi registrado neste local")
    public static let storeTaken = refusal("STORE_TAKEN", .failedPrecondition, 409, .askAdmin, "Another agent is registered for this store", of: [])
    public static let storeFrozen = refusal("STORE_FROZEN", .failedPrecondition, 409, .askAdmin, "The store is frozen, and can't sell until its agent is set up again", of: [])
    public static let epochFenced = refusal("EPOCH_FENCED", .failedPrecondition, 409, .reread, "The agent's epoch has ended, so it must register again", of: [])
    public static let sequenceGap = refusal("SEQUENCE_GAP", .outOfRange, 409, .reread, "Earlier facts are missing and must be sent first", of: [])
    public static let forked = refusal("FORKED", .failedPrecondition, 409, .askAdmin, "The agent's facts differ from those on record, so the store is frozen", of: [])
    public static let staleEpoch = refusal("STALE_EPOCH", .failedPrecondition, 409, .reread, "The request is for another epoch of the store's agent", of: [])
    public static let conflictNotFound = refusal("CONFLICT_NOT_FOUND", .notFound, 404, .change, "There is no open conflict with this id", of: [])
    public static let conflictStands = refusal("CONFLICT_STANDS", .failedPrecondition, 409, .change, "The conflict can't be closed by hand; it closes when its cause is fixed", of: [])
    public static let factNotFound = refusal("FACT_NOT_FOUND", .notFound, 404, .change, "The fact is not in quarantine", of: [])
}

/// Reasons for rejecting a change of the cluster's membership or leader.
extension Reason {
    public static let changeInProgress = Reason("CHANGE_IN_PROGRESS", .failedPrecondition, 409, .reread, "Another membership change is in progress")
    public static let configurationMoved = Reason("CONFIGURATION_MOVED", .aborted, 409, .reread, "The membership has changed since the caller read it")
    public static let termNotOpen = Reason("TERM_NOT_OPEN", .unavailable, 503, .retry(seconds: 1), "The leader has only just been elected")
    public static let leadershipMoving = Reason("LEADERSHIP_MOVING", .unavailable, 503, .retry(seconds: 1), "Leadership is being transferred to another node")
    public static let nodeNotFound = Reason("NODE_NOT_FOUND", .notFound, 404, .change, "The node is not a member, or has the wrong role for this change")
    public static let nodeAlreadySo = Reason("NODE_ALREADY_SO", .failedPrecondition, 409, .change, "The node is already a member, or already has that role")
    public static let nodeIDRetired = Reason("NODE_ID_RETIRED", .failedPrecondition, 409, .change, "The name belonged to a removed member, and can't be reused")
    public static let lastVoter = Reason("LAST_VOTER", .failedPrecondition, 409, .change, "The change would leave the cluster without a voter")
    public static let quorumAtRisk = Reason("QUORUM_AT_RISK", .failedPrecondition, 409, .change, "Too few voters would be alive after the change to form a majority")
    public static let badAddress = Reason("BAD_ADDRESS", .invalidArgument, 400, .change, "The address is not valid")
    public static let tooManyMembers = Reason("TOO_MANY_MEMBERS", .failedPrecondition, 409, .change, "The cluster would have too many voters or members")
    public static let memberBehind = Reason("MEMBER_BEHIND", .failedPrecondition, 409, .askAdmin, "A member runs an older release, or hasn't reported its feature version")
    public static let notAnotherVoter = Reason("NOT_ANOTHER_VOTER", .failedPrecondition, 409, .change, "Leadership can only be transferred to another voter")
}

/// Reasons for which a read fails, other than the ledger's refusals.
extension Reason {
    public static let agentTooOld = Reason("AGENT_TOO_OLD", .failedPrecondition, 409, .askAdmin, "The store's agent is too old for this cluster, and must be upgraded")
    public static let factUnreadable = Reason("FACT_UNREADABLE", .failedPrecondition, 409, .askAdmin, "This node still can't decode the quarantined fact")
    public static let offerNotFound = Reason("OFFER_NOT_FOUND", .notFound, 404, .change, "The item has no offer at this location", pt: "O produto não tem oferta neste local")
    public static let storeFailed = Reason("STORE_FAILED", .internal, 500, .askAdmin, "This node's database could not be read", inHTTP: "UNREADABLE", pt: "Não foi possível ler o banco de dados deste nó")
    public static let volumeMissing = Reason("VOLUME_MISSING", .unavailable, 503, .retry(seconds: 5), "This node lacks a volume of old history; another node may have it", pt: "Este nó não tem um volume do histórico antigo; outro nó pode tê-lo")
    public static let notKept = Reason("NOT_KEPT", .outOfRange, 410, .change, "The requested history is older than the retention period", pt: "O histórico solicitado é anterior ao período de retenção")
}

/// Failures that keep a request from reaching the ledger, or its answer from reaching the client.
extension Reason {
    public static let malformed = Reason("MALFORMED", .invalidArgument, 400, .change, "A parameter is missing or invalid", inHTTP: "INVALID_ARGUMENT", pt: "Um parâmetro está ausente ou é inválido")
    public static let notLeader = Reason("NOT_LEADER", .unavailable, 503, .retry(seconds: 1), "This node knows of no leader", inHTTP: "NO_LEADER", pt: "Este nó não conhece nenhum líder")
    public static let noQuorum = Reason("NO_QUORUM", .unavailable, 503, .retry(seconds: 1), "No quorum confirmed the read in time", pt: "Nenhum quórum confirmou a leitura a tempo")
    public static let notReady = Reason("NOT_READY", .unavailable, 503, .retry(seconds: 5), "This node has not loaded its state yet", pt: "Este nó ainda não carregou seu estado")
    public static let overloaded = Reason("OVERLOADED", .resourceExhausted, 503, .retry(seconds: 1), "The server has too many requests in flight", pt: "O servidor tem requisições demais em andamento")
    public static let tooManyConnections = Reason("TOO_MANY_CONNECTIONS", .unavailable, 503, .retry(seconds: 1), "This node has reached its connection limit", pt: "Este nó está no limite de conexões")
    public static let outcomeUnknown = Reason("OUTCOME_UNKNOWN", .deadlineExceeded, 504, .retry(seconds: 1), "The request may or may not have been applied", pt: "A requisição pode ou não ter sido aplicada")
    public static let stale = Reason("STALE", .unavailable, 503, .retry(seconds: 1), "This node's data may be staler than the request allows", pt: "Os dados deste nó podem estar mais defasados do que a requisição permite")
    public static let sessionAhead = Reason("SESSION_AHEAD", .unavailable, 503, .retry(seconds: 1), "This node has not reached the requested position yet", pt: "Este nó ainda não chegou à posição solicitada")
    public static let unauthenticated = Reason("UNAUTHENTICATED", .unauthenticated, 401, .askAdmin, "Authentication is required", pt: "É preciso se autenticar")
    public static let storeScope = Reason("STORE_SCOPE", .permissionDenied, 403, .askAdmin, "The caller has no access to this location", pt: "O usuário não tem acesso a este local")
    public static let role = Reason("ROLE", .permissionDenied, 403, .askAdmin, "The caller's role does not permit this request", pt: "O papel do usuário não permite esta requisição")
}

/// Reasons that the client produces itself when it has no usable reply from a node.
extension Reason {
    public static let unreachable = Reason("UNREACHABLE", .unavailable, 503, .retry(seconds: 1), "The request was not sent: there was no connection, or it timed out first")
    public static let connectionLost = Reason("CONNECTION_LOST", .unavailable, 503, .retry(seconds: 1), "The connection broke before the answer arrived")
    public static let unreadableAnswer = Reason("UNREADABLE_ANSWER", .internal, 500, .askAdmin, "This client can't decode the answer")
    public static let cancelled = Reason("CANCELLED", .cancelled, 408, .change, "The caller's task was cancelled")
}

/// Reasons that mostly occur only in HTTP, on nodes and on stores' agents.
extension Reason {
    package static let malformedRequest = Reason("MALFORMED_REQUEST", .invalidArgument, 400, .change, "The request is not valid HTTP", pt: "A requisição não é HTTP válido")
    package static let bodyNotAllowed = Reason("BODY_NOT_ALLOWED", .invalidArgument, 400, .change, "This method does not accept a body", pt: "Este método não aceita corpo")
    package static let requestTimeout = Reason("REQUEST_TIMEOUT", .deadlineExceeded, 408, .change, "The request took too long to arrive", pt: "A requisição demorou demais para chegar")
    package static let notFound = Reason("NOT_FOUND", .notFound, 404, .change, "There is nothing at this path", pt: "Não há nada neste caminho")
    package static let methodNotAllowed = Reason("METHOD_NOT_ALLOWED", .unimplemented, 405, .change, "This path does not support the method")
    package static let bodyTooLarge = Reason("BODY_TOO_LARGE", .invalidArgument, 413, .change, "The body is too large", pt: "O corpo é grande demais")
    package static let targetTooLong = Reason("TARGET_TOO_LONG", .invalidArgument, 414, .change, "The URL is too long", pt: "A URL é longa demais")
    package static let unsupportedMediaType = Reason("UNSUPPORTED_MEDIA_TYPE", .invalidArgument, 415, .change, "The body must be application/json", pt: "O corpo deve ser application/json")
    package static let headersTooLarge = Reason("HEADERS_TOO_LARGE", .invalidArgument, 431, .change, "The headers are too large", pt: "Os cabeçalhos são grandes demais")
    package static let transferCodingUnknown = Reason("TRANSFER_CODING_UNKNOWN", .unimplemented, 501, .change, "The only supported transfer coding is chunked")
    package static let feedCompacted = Reason("FEED_COMPACTED", .outOfRange, 410, .reread, "The changes after this cursor are no longer retained", pt: "As mudanças após este cursor não estão mais disponíveis")
    package static let tooManyRequests = Reason("TOO_MANY_REQUESTS", .resourceExhausted, 429, .retry(seconds: 1), "This client has too many reads in flight", pt: "Este cliente tem leituras demais em andamento")
    package static let writesRefused = Reason("WRITES_REFUSED", .unavailable, 503, .retry(seconds: 5), "This node refuses writes", pt: "Este nó recusa gravações")
    package static let crossOrigin = Reason("CROSS_ORIGIN", .permissionDenied, 403, .change, "Cross-origin writes are not allowed", pt: "Gravações de outras origens não são permitidas")
    package static let staffOnly = Reason("STAFF_ONLY", .permissionDenied, 403, .askAdmin, "Only staff may make this request", pt: "Só funcionários podem fazer esta solicitação")
    public static let tooManyHolds = Reason("TOO_MANY_HOLDS", .resourceExhausted, 429, .wait(seconds: 60), "The limit on holds by anonymous visitors has been reached", pt: "O limite de reservas de visitantes anônimos foi atingido")
    package static let outboxFull = Reason("OUTBOX_FULL", .unavailable, 503, .retry(seconds: 5), "The store has too many facts waiting to be sent to the cluster")
    package static let diskFull = Reason("DISK_FULL", .unavailable, 503, .retry(seconds: 5), "The store's disk is full")
    package static let hostUnknown = Reason("HOST_UNKNOWN", .permissionDenied, 403, .askAdmin, "The Host header is not one of this server's names")
}

extension Reason {
    package static let all: [Reason] = [
        .insufficientStock, .itemNotFound, .itemArchived, .barcodeTaken, .locationNotFound, .locationClosed, .reservationNotFound,
        .reservationExists, .reservationExpired, .reservationClosed, .reservationNotConfirmed, .alreadyPaid, .maxTTLReached, .holdQuotaExceeded, .exceedsOpenQuantity,
        .priceChanged, .notOverdue, .orderWaiting, .exceedsPayment, .returnExists, .orderNumberTaken, .versionMismatch, .exceedsUnavailable, .saleNotFound, .saleExists, .exceedsSoldQuantity, .countOutdated,
        .transferNotFound, .transferExists, .transferClosed, .exceedsRequested, .exceedsInTransit, .batchRefused, .reasonRequired,
        .supplierNotFound, .supplierExists, .purchaseOrderNotFound, .purchaseOrderState, .exceedsOrdered, .invoiceExists,
        .itemNotPriced, .skuTaken, .deliveryNotFound, .exceedsDelivered, .invoiceNotFound,
        .quantityOverflow, .quantityUnusual, .measuredItem, .unitFixed, .stockRemains, .idempotencyKeyReused, .storeNotRegistered, .storeTaken, .storeFrozen, .epochFenced,
        .sequenceGap, .forked, .staleEpoch, .conflictNotFound, .conflictStands, .factNotFound, .changeInProgress,
        .configurationMoved, .termNotOpen, .leadershipMoving, .nodeNotFound, .nodeAlreadySo, .nodeIDRetired, .lastVoter,
        .quorumAtRisk, .badAddress, .tooManyMembers, .memberBehind, .notAnotherVoter, .agentTooOld, .factUnreadable, .offerNotFound, .storeFailed, .volumeMissing, .notKept, .malformed,
        .notLeader, .noQuorum, .notReady, .overloaded, .tooManyConnections, .outcomeUnknown, .stale, .sessionAhead, .unauthenticated, .storeScope,
        .role, .unreachable, .connectionLost, .unreadableAnswer, .cancelled, .malformedRequest, .bodyNotAllowed, .requestTimeout,
        .notFound, .methodNotAllowed, .bodyTooLarge, .targetTooLong, .unsupportedMediaType, .headersTooLarge,
        .transferCodingUnknown, .feedCompacted, .tooManyRequests, .writesRefused, .crossOrigin, .staffOnly,
        .tooManyHolds, .outboxFull, .diskFull, .hostUnknown,
    ]
}
