// Short labels for the ledger's refusals, and the rule for showing a server's own text.
import { currentLanguage, named } from "./text.js";
import { words } from "../words.js";

Object.assign(words.en, {
  reason_ALREADY_PAID: "Order already paid",
  reason_BARCODE_TAKEN: "Barcode belongs to another product",
  reason_BATCH_REFUSED: "A command in the batch was refused",
  reason_CONFLICT_NOT_FOUND: "Conflict not found",
  reason_CONFLICT_STANDS: "The cause of the conflict must be fixed first",
  reason_COUNT_OUTDATED: "Stock changed during the count",
  reason_EPOCH_FENCED: "The store’s database has been replaced",
  reason_EXCEEDS_IN_TRANSIT: "More than is in transit",
  reason_EXCEEDS_OPEN_QUANTITY: "More than is still reserved",
  reason_EXCEEDS_ORDERED: "More than was ordered",
  reason_EXCEEDS_PAYMENT: "Refund above what is left of the payment",
  reason_EXCEEDS_REQUESTED: "More than is left to ship",
  reason_EXCEEDS_SOLD_QUANTITY: "More than was sold",
  reason_EXCEEDS_UNAVAILABLE: "More than is marked as unavailable",
  reason_FACT_NOT_FOUND: "Fact not in quarantine",
  reason_FORKED: "Two databases for one store",
  reason_HOLD_QUOTA_EXCEEDED: "Too many open reservations",
  reason_IDEMPOTENCY_KEY_REUSED: "Request id already used for another request",
  reason_INSUFFICIENT_STOCK: "Not enough stock",
  reason_INVOICE_EXISTS: "Invoice already booked",
  reason_ITEM_ARCHIVED: "Product no longer sold",
  reason_ITEM_NOT_FOUND: "Product not found",
  reason_LOCATION_CLOSED: "Location closed",
  reason_LOCATION_NOT_FOUND: "Location not found",
  reason_MALFORMED: "A value is missing or invalid",
  reason_MAX_TTL_REACHED: "Reservation can’t be extended again",
  reason_NOT_OVERDUE: "Order isn’t overdue",
  reason_PRICE_CHANGED: "Price changed before the order was confirmed",
  reason_PURCHASE_ORDER_NOT_FOUND: "Purchase order not found",
  reason_PURCHASE_ORDER_STATE: "Not possible in the purchase order’s state",
  reason_QUANTITY_OVERFLOW: "Quantity too large",
  reason_QUANTITY_UNUSUAL: "Quantity above the location’s limit",
  reason_MEASURED_ITEM: "Refused by release 0.3.0: goods sold by measure",
  reason_UNIT_FIXED: "The unit can’t change once the product is in use",
  reason_REASON_REQUIRED: "A reason is required",
  reason_RESERVATION_CLOSED: "Reservation already confirmed or closed",
  reason_RESERVATION_EXISTS: "Reservation already exists",
  reason_RESERVATION_EXPIRED: "Reservation expired",
  reason_RESERVATION_NOT_CONFIRMED: "Reservation not confirmed yet",
  reason_RESERVATION_NOT_FOUND: "Reservation not found",
  reason_ORDER_NUMBER_TAKEN: "Order number already in use",
  reason_RETURN_EXISTS: "Return already recorded",
  reason_SALE_EXISTS: "Sale already recorded",
  reason_SALE_NOT_FOUND: "Sale not found",
  reason_SEQUENCE_GAP: "Earlier facts of the store are missing",
  reason_STALE_EPOCH: "Allotment of a replaced database",
  reason_STOCK_REMAINS: "There is still stock",
  reason_STORE_FROZEN: "Store frozen",
  reason_STORE_NOT_REGISTERED: "Store has no registered agent",
  reason_STORE_TAKEN: "Another agent runs this store",
  reason_SUPPLIER_EXISTS: "Another supplier has this tax id",
  reason_SUPPLIER_NOT_FOUND: "Supplier not found",
  reason_TRANSFER_CLOSED: "Transfer already completed or cancelled",
  reason_TRANSFER_EXISTS: "Transfer already exists",
  reason_TRANSFER_NOT_FOUND: "Transfer not found",
  reason_VERSION_MISMATCH: "Changed by someone else in the meantime",
  reasonOther: "Other reason",
});

Object.assign(words["pt-BR"], {
  reason_ALREADY_PAID: "Pedido já pago",
  reason_BARCODE_TAKEN: "Código de barras de outro produto",
  reason_BATCH_REFUSED: "Um comando do lote foi recusado",
  reason_CONFLICT_NOT_FOUND: "Conflito não encontrado",
  reason_CONFLICT_STANDS: "A causa do conflito precisa ser corrigida antes",
  reason_COUNT_OUTDATED: "O estoque mudou durante a contagem",
  reason_EPOCH_FENCED: "O banco de dados da loja foi substituído",
  reason_EXCEEDS_IN_TRANSIT: "Mais do que está em trânsito",
  reason_EXCEEDS_OPEN_QUANTITY: "Mais do que ainda está reservado",
  reason_EXCEEDS_ORDERED: "Mais do que foi pedido",
  reason_EXCEEDS_PAYMENT: "Reembolso acima do que resta do pagamento",
  reason_EXCEEDS_REQUESTED: "Mais do que falta enviar",
  reason_EXCEEDS_SOLD_QUANTITY: "Mais do que foi vendido",
  reason_EXCEEDS_UNAVAILABLE: "Mais do que está marcado como indisponível",
  reason_FACT_NOT_FOUND: "Fato não encontrado na quarentena",
  reason_FORKED: "Dois bancos de dados para uma loja",
  reason_HOLD_QUOTA_EXCEEDED: "Reservas abertas demais",
  reason_IDEMPOTENCY_KEY_REUSED: "Identificador já usado em outra requisição",
  reason_INSUFFICIENT_STOCK: "Estoque insuficiente",
  reason_INVOICE_EXISTS: "Nota fiscal já lançada",
  reason_ITEM_ARCHIVED: "Produto fora de linha",
  reason_ITEM_NOT_FOUND: "Produto não encontrado",
  reason_LOCATION_CLOSED: "Local fechado",
  reason_LOCATION_NOT_FOUND: "Local não encontrado",
  reason_MALFORMED: "Um valor está ausente ou é inválido",
  reason_MAX_TTL_REACHED: "A reserva não pode mais ser renovada",
  reason_NOT_OVERDUE: "O pedido não está vencido",
  reason_PRICE_CHANGED: "O preço mudou antes da confirmação do pedido",
  reason_PURCHASE_ORDER_NOT_FOUND: "Pedido de compra não encontrado",
  reason_PURCHASE_ORDER_STATE: "A situação do pedido de compra não permite",
  reason_QUANTITY_OVERFLOW: "Quantidade grande demais",
  reason_QUANTITY_UNUSUAL: "Quantidade acima do limite do local",
  reason_MEASURED_ITEM: "Recusado pela versão 0.3.0: produtos vendidos por medida",
  reason_UNIT_FIXED: "A unidade não pode mudar depois que o produto está em uso",
  reason_REASON_REQUIRED: "É preciso informar o motivo",
  reason_RESERVATION_CLOSED: "Reserva já confirmada ou encerrada",
  reason_RESERVATION_EXISTS: "A reserva já existe",
  reason_RESERVATION_EXPIRED: "Reserva expirada",
  reason_RESERVATION_NOT_CONFIRMED: "Reserva ainda não confirmada",
  reason_RESERVATION_NOT_FOUND: "Reserva não encontrada",
  reason_ORDER_NUMBER_TAKEN: "Número de pedido já em uso",
  reason_RETURN_EXISTS: "Devolução já registrada",
  reason_SALE_EXISTS: "Venda já registrada",
  reason_SALE_NOT_FOUND: "Venda não encontrada",
  reason_SEQUENCE_GAP: "Faltam fatos anteriores da loja",
  reason_STALE_EPOCH: "Alocação de um banco de dados substituído",
  reason_STOCK_REMAINS: "Ainda há estoque",
  reason_STORE_FROZEN: "Loja congelada",
  reason_STORE_NOT_REGISTERED: "Loja sem agente registrado",
  reason_STORE_TAKEN: "Outro agente atende esta loja",
  reason_SUPPLIER_EXISTS: "Outro fornecedor tem este CNPJ ou CPF",
  reason_SUPPLIER_NOT_FOUND: "Fornecedor não encontrado",
  reason_TRANSFER_CLOSED: "Transferência já concluída ou cancelada",
  reason_TRANSFER_EXISTS: "A transferência já existe",
  reason_TRANSFER_NOT_FOUND: "Transferência não encontrada",
  reason_VERSION_MISMATCH: "Alterado por outra pessoa nesse meio-tempo",
  reasonOther: "Outro motivo",
});

/**
 * Returns the label of a refusal in the reader's language, or a general label if the reason is unknown.
 * @param {string} reason
 * @returns {string}
 */
export function reasonLabel(reason) {
  // HTTP has its own name for MALFORMED.
  return named(`reason_${reason === "INVALID_ARGUMENT" ? "MALFORMED" : reason}`, "reasonOther");
}

const FLAG_OR_CODE = /(?<![\w-])--[a-z]|\b[A-Z]+(?:_[A-Z]+)+\b/;

/**
 * Returns a server's message if the page may show it. Servers write English, often for a terminal,
 * so the message is shown only on an English page, and only if it has no flag and no error code.
 * @param {string | null | undefined} message
 * @returns {string | null}
 */
export const presentable = (message) => (message && currentLanguage() === "en" && !FLAG_OR_CODE.test(message) ? message : null);
