// The words of the screen "People".
import { addWords } from "./words.js";

addWords({
  peopleLead: ["Who can sign in, and what each person may do.", "Quem pode entrar e o que cada pessoa pode fazer."],
  peopleAccess: ["Access", "Acessos"],
  peopleName: ["Name", "Nome"],
  peopleNameHint: ["The history records changes under this name, such as ana.lima.", "O histórico registra as alterações com este nome, como ana.lima."],
  peopleNameInvalid: ["Write the name without spaces or accents, such as ana.lima.", "Escreva o nome sem espaços nem acentos, como ana.lima."],
  peopleNameTaken: [
    "The name {name} is taken. Choose another, or change that person’s access in the list.",
    "O nome {name} já está em uso. Escolha outro ou altere o acesso dessa pessoa na lista."],
  peopleYou: ["{name} (you)", "{name} (você)"],
  peopleVisitors: ["Visitors who haven’t signed in", "Visitantes não identificados"],
  peopleRole: ["Role", "Perfil"],
  peopleRole_store: [
    "Runs stock, prices, transfers and orders, only at the locations that you choose.",
    "Cuida de estoque, preços, transferências e pedidos, apenas nos locais que você escolher."],
  peopleRole_manager: [
    "Runs products, stock and orders at all locations. Can’t manage people or servers.",
    "Cuida de produtos, estoque e pedidos em todos os locais. Não gerencia pessoas nem servidores."],
  peopleRole_admin: ["Can do everything, including giving and revoking access.", "Pode fazer tudo, inclusive conceder e revogar acessos."],
  peopleRole_operator: ["Sees everything and takes backups, but changes nothing.", "Vê tudo e faz backups, mas não altera nada."],
  peopleRole_channel: [
    "For a program such as a web shop: reads stock and takes orders. Has no back office.",
    "Para um programa, como uma loja virtual: lê o estoque e recebe pedidos. Não tem acesso à retaguarda."],
  peopleRole_reader: [
    "For a program that only reads products and stock. Has no back office.",
    "Para um programa que só lê produtos e estoque. Não tem acesso à retaguarda."],
  peopleStores: ["Locations", "Locais"],
  peopleMoreStores: ["{names} and {count} more", "{names} e mais {count}"],
  peopleNoStores: ["There are no locations yet. Add a store first.", "Ainda não há locais. Cadastre uma loja primeiro."],
  peopleChooseStore: ["Choose at least one location.", "Escolha pelo menos um local."],
  peopleSignIn: ["Signs in with", "Entra com"],
  peopleByToken: ["Token", "Token"],
  peopleByCertificate: ["Certificate", "Certificado"],
  peopleAdd: ["Give access", "Conceder acesso"],
  peopleChange: ["Change", "Alterar"],
  peopleChangeTitle: ["Change access: {name}", "Alterar acesso: {name}"],
  peopleOwnAccess: [
    "This is your own access. If you give it up, only another administrator can restore it.",
    "Este é o seu próprio acesso. Se abrir mão dele, só outro administrador poderá restaurá-lo."],
  peopleRenew: ["New token", "Novo token"],
  peopleRenewTitle: ["New token for {name}", "Novo token para {name}"],
  peopleRenewLead: ["The present token stops working at once.", "O token atual deixa de funcionar imediatamente."],
  peopleRotate: [
    "Keep the present token valid until the next one, for a program that must not stop",
    "Manter o token atual válido até o próximo, para um programa que não pode parar"],
  peopleRenewSubmit: ["Create token", "Criar token"],
  peopleRevoke: ["Revoke", "Revogar"],
  peopleRevokeTitle: ["Revoke access: {name}", "Revogar acesso: {name}"],
  peopleRevokeLead: [
    "The access ends at once, on every device. The history keeps all past changes.",
    "O acesso termina na hora, em todos os dispositivos. O histórico mantém as alterações já feitas."],
  peopleRevokeSubmit: ["Revoke access", "Revogar acesso"],
  peopleRevoked: ["Access revoked: {name}.", "Acesso revogado: {name}."],
  peopleTokenTitle: ["Token for {name}", "Token de {name}"],
  peopleTokenLead: [
    "This token is shown only once. Copy it now, and pass it on as you would a password.",
    "Este token só é mostrado uma vez. Copie-o agora e entregue-o com o mesmo cuidado que uma senha."],
  peopleTokenHint: ["Staff sign in with it at {address}", "A equipe entra com ele em {address}"],
  peopleCopy: ["Copy", "Copiar"],
  peopleCopied: ["The token is copied.", "Token copiado."],
  peopleCopyByHand: ["The token is selected. Copy it with the keyboard or the menu.", "O token está selecionado. Copie-o pelo teclado ou pelo menu."],
  peopleNotEnforced: [
    "This server doesn’t check roles, so anyone who reaches it can do everything. These roles apply once your administrator turns the check on.",
    "Este servidor não verifica perfis, então qualquer pessoa que o acesse pode fazer tudo. Os perfis passam a valer quando o administrador ativar a verificação."],
  peopleNotEnforcedYet: [
    "Anyone who reaches this server can do everything. Give yourself access first, and from then on everybody must sign in.",
    "Qualquer pessoa que acesse este servidor pode fazer tudo. Conceda acesso a si mesmo primeiro; a partir daí, todos precisarão entrar."],
  peopleFirstLead: [
    "The first access is your own, as an administrator, and you stay signed in with it. Staff, tills and shoppers then need access too. Each store's agent must be restarted with its own token, and its tills stop until then.",
    "O primeiro acesso é o seu, como administrador, e você continua conectado com ele. Depois, a equipe, os caixas e os clientes também precisam de acesso. O agente de cada loja precisa ser reiniciado com o seu próprio token, e os caixas param até lá."],
  peopleShoppersRefused: [
    "Shoppers can’t use the storefront without signing in.", "Os clientes não conseguem usar a loja virtual sem entrar."],
  peopleShoppersAdmit: ["Let shoppers in", "Liberar para clientes"],
  peopleShoppersLead: [
    "Anyone can then see products and availability, and fill a cart.",
    "Qualquer pessoa poderá ver os produtos e a disponibilidade, e montar um carrinho."],
  peopleEmpty: ["Nobody has a role yet", "Ninguém tem perfil ainda"],
  peopleEmptyHint: [
    "Give each employee their own access, so that the history shows who did what.",
    "Conceda um acesso a cada funcionário, para que o histórico mostre quem fez o quê."],
  peopleAudit: ["Audit trail", "Auditoria"],
  peopleAuditLead: ["Who changed what, newest first.", "Quem alterou o quê, do mais recente ao mais antigo."],
  peopleAuditTopic: ["Show", "Mostrar"],
  peopleAuditAccess: ["Access only", "Só acessos"],
  peopleAuditAll: ["All changes", "Tudo"],
  peopleAuditActor: ["Done by", "Feito por"],
  peopleAuditActorHint: ["Exact name", "Nome exato"],
  peopleAuditAction: ["Action", "Ação"],
  peopleAuditSubject: ["Concerns", "Refere-se a"],
  peopleAuditGranted: ["Access given: {role}", "Acesso concedido: {role}"],
  peopleAuditRevoked: ["Access revoked", "Acesso revogado"],
  peopleAuditRefused: ["Refused", "Recusado"],
  peopleAuditEmpty: ["No changes found", "Nenhuma alteração encontrada"],
  peopleAuditEmptyHint: ["Show all changes, or clear the name.", "Mostre todas as alterações ou apague o nome."],
});
