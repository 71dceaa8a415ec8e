// The words of the back office's screen "Counts".
import { addWords } from "./words.js";

addWords({
  countsIntro: [
    "Count a few products or a whole store, review the differences, and book them. The store can keep selling.",
    "Conte alguns produtos ou a loja inteira, revise as diferenças e lance-as. A loja pode continuar vendendo."],
  countStore: ["Store or warehouse", "Loja ou depósito"],
  countStart: ["Start a count", "Iniciar contagem"],
  countContinue: ["Continue", "Continuar"],
  countProgress: [
    { one: "{count} product counted.", other: "{count} products counted." },
    { one: "{count} produto contado.", other: "{count} produtos contados." }],
  countsPast: ["Booked counts", "Contagens lançadas"],
  countsNone: ["No counts yet", "Nenhuma contagem ainda"],
  countsNoneHint: ["Each product that you count and book is listed here.", "Cada produto que você contar e lançar aparece aqui."],
  countTitle: ["Count at {store}", "Contagem em {store}"],
  countHint: [
    "Enter each number right after you count it, and include damaged and reserved units. Products that you leave empty don’t change.",
    "Digite cada número logo depois de contar, incluindo as unidades avariadas e reservadas. Os produtos deixados em branco não mudam."],
  countTillHint: [
    "This store has a till. If it sells a product just as you count it, Conflicts will ask you which came first.",
    "Esta loja tem caixa. Se ele vender um produto bem na hora da contagem, a tela Conflitos vai perguntar o que veio primeiro."],
  countOfflineHint: [
    "This store is offline, so the books lack its latest sales. Count at its till if you can.",
    "Esta loja está sem conexão, e faltam as últimas vendas dela nos registros. Se puder, conte pelo caixa."],
  countNoProducts: ["No products found", "Nenhum produto encontrado"],
  countNoProductsHint: ["Check the spelling, or add the product to the catalogue first.", "Confira a grafia ou cadastre o produto primeiro."],
  countCounted: ["Counted", "Contado"],
  countExpected: ["Expected", "Esperado"],
  countDifference: ["Difference", "Diferença"],
  countWho: ["By", "Por"],
  countAfter: ["Stock afterwards", "Estoque depois"],
  countMatches: ["Matches", "Confere"],
  countReview: ["Review differences", "Revisar diferenças"],
  countReviewTitle: ["Review the count at {store}", "Revisar a contagem em {store}"],
  countBack: ["Keep counting", "Continuar contando"],
  countBook: ["Book the count", "Lançar a contagem"],
  countBookText: [
    "The stock changes by each difference, so sales made since you counted are kept.",
    "O estoque muda pelo valor de cada diferença, e as vendas feitas depois da contagem são mantidas."],
  countBookPart: ["Book the next {count} products", "Lançar os próximos {count} produtos"],
  countBooked: ["Count booked.", "Contagem lançada."],
  countPartBooked: [
    { one: "Booked. {count} product is left to book.", other: "Booked. {count} products are left to book." },
    { one: "Lançado. Falta lançar {count} produto.", other: "Lançado. Falta lançar {count} produtos." }],
  countUnknown: [
    "We don’t know whether this count was booked. Book it again to find out; it can’t be booked twice.",
    "Não sabemos se esta contagem foi lançada. Lance-a de novo para descobrir; ela não será lançada duas vezes."],
  countNothing: ["Nothing counted yet", "Nada foi contado ainda"],
  countNothingHint: ["Enter a number for at least one product.", "Digite um número para pelo menos um produto."],
  countDiscard: ["Discard count", "Descartar contagem"],
  countDiscardText: ["The numbers that you entered will be lost. The stock won’t change.", "Os números digitados serão perdidos. O estoque não muda."],
  countNotSaved: [
    "This browser can’t save the count, so keep this page open until you have booked it.",
    "Este navegador não consegue salvar a contagem. Mantenha a página aberta até lançá-la."],
  countInProgress: [
    { one: "A count at {store} is in progress, with {count} product so far.",
      other: "A count at {store} is in progress, with {count} products so far." },
    { one: "Há uma contagem em andamento em {store}, com {count} produto até agora.",
      other: "Há uma contagem em andamento em {store}, com {count} produtos até agora." }],
  countEnterAgain: ["The number for {title} wasn’t saved. Enter it again.", "O número de {title} não foi salvo. Digite-o de novo."],
  countProducts: ["Products", "Produtos"],
  countChanged: ["This count has changed. Review it again.", "Esta contagem mudou. Revise-a de novo."],
  countUnknownOld: [
    "We don’t know whether this count was booked, and it is too old to send again safely. Look for it among the booked counts, and then discard it.",
    "Não sabemos se esta contagem foi lançada, e ela é antiga demais para ser reenviada com segurança. Procure-a nas contagens lançadas e depois descarte-a."],
  countProductsCounted: ["Products counted", "Produtos contados"],
  countDifferent: ["With a difference", "Com diferença"],
  countMissing: ["Units missing", "Unidades em falta"],
  countExtra: ["Extra units", "Unidades a mais"],
});
