// The words of the back office's screen "Stores".
import { addWords } from "./office-words.js";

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
});
