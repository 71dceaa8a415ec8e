// The words of the back office's screen "Invoices".
import { addWords } from "./words.js";

addWords({
  invoiceDrop: ["Choose an invoice, or drop it here", "Escolha uma nota fiscal ou solte-a aqui"],
  invoiceDropHint: ["The XML file of an NF-e. Nothing changes until you book it.", "O arquivo XML da NF-e. Nada muda até você lançar a nota."],
  invoiceForOrder: ["For purchase order {order}", "Para o pedido de compra {order}"],
  invoiceReading: ["Reading {name} …", "Lendo {name} …"],
  invoicesBooked: ["Booked invoices", "Notas lançadas"],
  invoicesNone: ["No invoices here", "Nenhuma nota fiscal aqui"],
  invoiceName: ["Invoice", "Nota fiscal"],
  invoiceTitle: ["Invoice {number} of {supplierName}", "Nota fiscal {number} de {supplierName}"],
  invoiceIssued: ["Issued on", "Emitida em"],
  invoiceNewOrder: ["New purchase order", "Novo pedido de compra"],
  invoiceFinal: [
    "This is the order’s last invoice: cancel what wasn’t invoiced",
    "Esta é a última nota do pedido: cancelar o que não foi faturado"],
  invoiceLines: ["Lines of the invoice", "Itens da nota"],
  invoiceLine: ["On the invoice", "Na nota"],
  invoiceBy_GTIN: ["By barcode", "Pelo GTIN"],
  invoiceBy_CODE: ["By supplier’s code", "Pelo código"],
  invoiceBy_ANSWER: ["Your answer", "Sua resposta"],
  invoiceWhichProduct: ["Which product?", "Qual produto?"],
  invoiceWhichPack: ["How many in a pack?", "Quantos por embalagem?"],
  invoiceSkipped: ["Left out", "Ignorado"],
  invoiceSkip: ["Leave out", "Ignorar"],
  invoiceMatch: ["Match", "Vincular"],
  invoiceChange: ["Change", "Alterar"],
  invoiceUnitsIn: ["Units in one {pack}", "Unidades em 1 {pack}"],
  invoiceAmountIn: ["Amount in one {pack} ({unit})", "Quantidade em 1 {pack} ({unit})"],
  invoicePackHint: [
    "Leave it empty if the invoice already counts in your unit. Your answer is remembered for this supplier.",
    "Deixe vazio se a nota já usa a sua unidade. A resposta fica salva para este fornecedor."],
  invoiceNeedsPack: ["The invoice doesn’t say how much one {pack} holds. Enter it.", "A nota não diz quanto há em 1 {pack}. Informe a quantidade."],
  invoiceNotWhole: [
    "With this pack size, {count} is not a quantity that the product can have.",
    "Com esta embalagem, {count} não dá uma quantidade possível para o produto."],
  invoiceOpenLines: [
    { one: "{count} line needs your answer.", other: "{count} lines need your answer." },
    { one: "{count} item precisa da sua resposta.", other: "{count} itens precisam da sua resposta." }],
  invoiceAllSkipped: ["All lines are left out, so there is nothing to book.", "Todos os itens foram ignorados, então não há o que lançar."],
  invoiceBook: ["Book invoice", "Lançar a nota"],
  invoiceBookHint: [
    "The goods then count as on the way. Stock on hand rises only when they are received.",
    "As mercadorias passam a contar como a caminho. O estoque físico só aumenta no recebimento."],
  invoiceBooked: ["Invoice booked.", "Nota lançada."],
  invoiceBookedBefore: [
    "Invoice {number} of {supplierName} is already booked, to order",
    "A nota fiscal {number} de {supplierName} já foi lançada, no pedido"],
  invoiceWarning_TOTAL_DIFFERS: [
    "The lines don’t add up to the invoice’s total. The difference won’t be part of any product’s cost.",
    "A soma dos itens difere do total da nota. A diferença não entra no custo de nenhum produto."],
  invoiceWarning_OTHER_RECIPIENT: [
    "The invoice is addressed to a tax ID that isn’t this location’s.",
    "A nota é destinada a um CNPJ que não é o deste local."],
  invoiceWarning_ORDER_CLOSED: [
    "The order is closed, so the invoice is only recorded: no more goods are expected, and costs don’t change.",
    "O pedido está encerrado, então a nota é apenas registrada: nada mais é esperado, e os custos não mudam."],
  invoiceRefused_FILE_TOO_LARGE: ["the file is too large for an invoice.", "o arquivo é grande demais para uma nota fiscal."],
  invoiceRefused_FILE_TOO_DEEP: ["the file is nested too deeply for an invoice.", "o arquivo tem níveis demais para uma nota fiscal."],
  invoiceRefused_NOT_XML: ["this is not valid XML. Use the invoice’s XML file, not its PDF.", "não é um XML válido. Use o XML da nota, não o DANFE em PDF."],
  invoiceRefused_HAS_DTD: ["the file has a DTD. Ask the supplier for the original.", "o arquivo tem uma DTD. Peça o XML original ao fornecedor."],
  invoiceRefused_NOT_AN_INVOICE: ["the file holds no NF-e.", "o arquivo não contém uma NF-e."],
  invoiceRefused_OTHER_VERSION: ["only version 4.00 can be read.", "só é possível ler a versão 4.00 da NF-e."],
  invoiceRefused_INVALID_FIELD: [
    "a field is missing or damaged. Ask the supplier for the original.",
    "um campo está ausente ou danificado. Peça o XML original ao fornecedor."],
  invoiceRefused_TEST_INVOICE: ["this is a test without fiscal value.", "é uma nota de homologação, sem valor fiscal. Peça a nota de produção."],
  invoiceRefused_NOT_AUTHORIZED: ["this invoice is not authorized.", "a nota não está autorizada. Peça o XML com o protocolo de autorização."],
  invoiceRefused_CONSUMER_RECEIPT: ["this is a consumer’s receipt (NFC-e).", "é uma NFC-e. Peça uma NF-e ou crie um pedido de compra."],
  invoiceRefused_RETURN_INVOICE: ["this is a return of goods.", "é uma nota de devolução. Lance-a como devolução ou ajuste."],
  invoiceRefused_CORRECTION_INVOICE: ["this only corrects another invoice.", "é uma nota complementar, de ajuste, de crédito ou de débito. Importe a nota original."],
  invoiceRefused_INBOUND_INVOICE: ["this records goods that its issuer received.", "é uma nota de entrada do próprio emitente. Crie um pedido de compra."],
  invoiceRefused_OWN_INVOICE: ["one of your own locations issued this. Use a transfer.", "a nota foi emitida por um dos seus locais. Use uma transferência."],
  invoiceRefused_CHOICE_REFUSED: [
    "The order, supplier or location doesn’t fit this invoice.",
    "O pedido, o fornecedor ou o local não combina com esta nota."],
});
