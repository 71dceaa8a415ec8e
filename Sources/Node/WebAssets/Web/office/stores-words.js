// The words of the back office's screen "Stores".
import { addWords } from "./words.js";

addWords({
  storesIntro: [
    "A till keeps selling while its store is offline, and sends those sales when it is back.",
    "O caixa continua vendendo enquanto a loja está sem conexão, e envia essas vendas quando ela volta."],
  storesShow: ["Show", "Mostrar"],
  storesAll: ["All", "Todos"],
  storesSilentOnly: ["Silent", "Sem contato"],
  storesNone: ["No stores yet", "Ainda não há lojas"],
  storesNoneHint: ["Import your stores and warehouses from a spreadsheet.", "Importe suas lojas e depósitos de uma planilha."],
  storesNoneNext: ["Import stores", "Importar lojas"],
  storesNoneSilent: ["No store is silent", "Nenhuma loja sem contato"],
  storesNoneSilentHint: ["Every till has been in contact within the last minute.", "Todos os caixas fizeram contato no último minuto."],
  storesConnection: ["Connection", "Conexão"],
  storesBacklog: ["Backlog", "Atraso"],
  storesAttention: ["Needs attention", "Precisa de atenção"],
  storesWarehouse: ["Warehouse", "Depósito"],
  storesClosed: ["Closed", "Fechada"],
  storesConnected: ["Connected", "Conectada"],
  storesOffline: ["Offline", "Sem conexão"],
  storesSilent: ["Silent", "Sem contato"],
  storesFrozen: ["Frozen", "Congelada"],
  storesNoTill: ["No till", "Sem caixa"],
  storesLastSeen: ["Last contact: {time}", "Último contato: {time}"],
  storesUpToDate: ["Up to date", "Em dia"],
  storesBehind: ["Sales since {time} are still to come", "Faltam as vendas desde {time}"],
  storesSilentAdvice: [
    "Call the store, and ask whether the till is on and has internet.",
    "Ligue para a loja e pergunte se o caixa está ligado e com internet."],
  storesFrozenAdvice: [
    "Ask your administrator to set the store up again, then count its shelves.",
    "Peça ao administrador que configure a loja de novo e depois conte as prateleiras."],
  storesConflicts: [{ one: "{count} conflict", other: "{count} conflicts" }, { one: "{count} conflito", other: "{count} conflitos" }],
  storesQuarantined: [
    { one: "{count} record couldn’t be read. Ask your administrator to review it.",
      other: "{count} records couldn’t be read. Ask your administrator to review them." },
    { one: "{count} registro não pôde ser lido. Peça ao administrador que o revise.",
      other: "{count} registros não puderam ser lidos. Peça ao administrador que os revise." }],
  storesSettings: ["Settings", "Configurar"],
  storesSettingsTitle: ["Settings of {store}", "Configurações de {store}"],
  storesTaxId: ["Tax ID", "CNPJ ou CPF"],
  storesTaxIdHint: ["A supplier’s invoice finds this location by it.", "A nota fiscal do fornecedor encontra este local por ele."],
  storesScaleLabels: ["Layouts of scale labels", "Formatos das etiquetas de balança"],
  storesScaleLabelsHint: [
    "Such as 20IIIIIWWWWWC 21IIIIIPPPPPC. I is the product’s number on the scale, W the weight, P the price, X a digit to skip, and C the check digit.",
    "Como 20IIIIIWWWWWC 21IIIIIPPPPPC. I é o número do produto na balança, W o peso, P o preço, X um dígito ignorado e C o dígito verificador."],
  storesBadScaleLabels: [
    "Each layout needs 13 characters: it begins with 2, has I and either W or P, and ends with C.",
    "Cada formato precisa de 13 caracteres: começa com 2, tem I e também W ou P, e termina com C."],
});
