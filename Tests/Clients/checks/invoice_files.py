"""Writes NF-e files of invented companies. They are valid against the official schema, but their signature is not real."""
import dataclasses
import datetime
from decimal import Decimal
from xml.sax.saxutils import escape

SUPPLIER, BUYER = "11222333000181", "44555666000181"
DSIG = "http://www.w3.org/2000/09/xmldsig#"
C14N = "http://www.w3.org/TR/2001/REC-xml-c14n-20010315"


@dataclasses.dataclass
class Line:
    """`taxed` is the barcode, unit and quantity of taxation, if they differ from those of the sale."""
    code: str
    description: str
    quantity: object
    price: str
    unit: str = "UN"
    gtin: str = "SEM GTIN"
    taxed: tuple = None
    freight: str = None
    order: str = None
    cfop: int = 5102


def tags(**fields):
    """Returns an element for each field that isn't None. The values must be escaped."""
    return "".join(f"<{name}>{value}</{name}>" for name, value in fields.items() if value is not None)


def key_of(number, supplier=SUPPLIER):
    body = f"352701{supplier}55001{number:09}112345678"
    rest = sum((ord(character) - 48) * (2 + index % 8) for index, character in enumerate(reversed(body))) % 11
    return f"{body}{0 if rest < 2 else 11 - rest}"


def detail(number, line):
    gtin, unit, quantity = line.taxed or (line.gtin, line.unit, line.quantity)
    product = tags(
        cProd=escape(line.code), cEAN=line.gtin, xProd=escape(line.description), NCM="21069090", CFOP=line.cfop, uCom=line.unit,
        qCom=line.quantity, vUnCom=f"{Decimal(line.price) / Decimal(line.quantity):.4f}", vProd=line.price, cEANTrib=gtin, uTrib=unit,
        qTrib=quantity, vUnTrib=f"{Decimal(line.price) / Decimal(quantity):.4f}", vFrete=line.freight, indTot=1, xPed=line.order)
    return f'<det nItem="{number}">{tags(prod=product, imposto=tags(ICMS=tags(ICMSSN102=tags(orig=0, CSOSN=102))))}</det>\n'


def invoice(number, lines, supplier=SUPPLIER, name="Distribuidora Aurora Ltda", buyer=BUYER, environment=1, purpose=1, status=100):
    """Returns the bytes of an invoice with its authorization."""
    key, issued = key_of(number, supplier), f"{datetime.date.today()}T09:30:00-03:00"
    address = tags(xLgr="Rua das Flores", nro=10, xBairro="Centro", cMun=3550308, xMun="São Paulo", UF="SP", CEP="01001000")
    goods, freight = sum(Decimal(line.price) for line in lines), sum(Decimal(line.freight or "0.00") for line in lines)
    totals = {
        **dict.fromkeys(("vBC", "vICMS", "vICMSDeson", "vFCP", "vBCST", "vST", "vFCPST", "vFCPSTRet"), 0),
        "vProd": goods, "vFrete": freight,
        **dict.fromkeys(("vSeg", "vDesc", "vII", "vIPI", "vIPIDevol", "vPIS", "vCOFINS", "vOutro"), 0), "vNF": goods + freight}
    head = tags(
        ide=tags(cUF=35, cNF=12345678, natOp="Venda", mod=55, serie=1, nNF=number, dhEmi=issued, tpNF=1, idDest=1, cMunFG=3550308, tpImp=1,
                 tpEmis=1, cDV=key[-1], tpAmb=environment, finNFe=purpose, indFinal=0, indPres=9, procEmi=0, verProc=1),
        emit=tags(CNPJ=supplier, xNome=escape(name), enderEmit=address, IE="123456789012", CRT=1),
        dest=tags(CNPJ=buyer, xNome="Mercado Exemplo Ltda", enderDest=address, indIEDest=9))
    foot = tags(total=tags(ICMSTot=tags(**totals)), transp=tags(modFrete=0), pag=tags(detPag=tags(tPag=15, vPag=goods + freight)))
    signature = (
        f'<Signature xmlns="{DSIG}"><SignedInfo><CanonicalizationMethod Algorithm="{C14N}"/><SignatureMethod Algorithm="{DSIG}rsa-sha1"/>'
        f'<Reference URI="#NFe{key}"><Transforms><Transform Algorithm="{DSIG}enveloped-signature"/><Transform Algorithm="{C14N}"/>'
        f'</Transforms><DigestMethod Algorithm="{DSIG}sha1"/><DigestValue>AAAA</DigestValue></Reference></SignedInfo>'
        f'{tags(SignatureValue="AAAA", KeyInfo=tags(X509Data=tags(X509Certificate="AAAA")))}</Signature>')
    protocol = tags(infProt=tags(tpAmb=environment, verAplic=1, chNFe=key, dhRecbto=issued, nProt="135270000000001", cStat=status,
                                 xMotivo="Autorizado o uso da NF-e" if status == 100 else "Uso denegado"))
    details = "".join(detail(*numbered) for numbered in enumerate(lines, 1))
    return ('<?xml version="1.0" encoding="UTF-8"?>\n<nfeProc xmlns="http://www.portalfiscal.inf.br/nfe" versao="4.00">\n'
            f'<NFe><infNFe versao="4.00" Id="NFe{key}">\n{head}\n{details}{foot}</infNFe>\n{signature}</NFe>\n'
            f'<protNFe versao="4.00">{protocol}</protNFe></nfeProc>\n').encode()


def cancelled(number: int, lines: list[Line]) -> bytes:
    """Returns an invoice to which its issuer's program has appended the registered cancellation."""
    event = tags(retEvento=tags(infEvento=tags(tpAmb=1, cStat=135, chNFe=key_of(number), tpEvento=110111)))
    return invoice(number, lines).replace(b"</nfeProc>", f"{event}</nfeProc>".encode())
