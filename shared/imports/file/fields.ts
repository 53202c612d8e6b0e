import type { Kind } from '../entries'

const ofCustomers = {
  oldId: /^((customer|client|patron|contact|kunden?)(id|no|nr|number|nummer|ref)|id)$/,
  name: /^((full|customer|contact|attendee|display)?name|customer|kunde|vollstandigername)$/,
  firstName: /^(first(name)?|givenname|forename|vorname)$/,
  middleName: /^middlename$/,
  lastName: /^(last(name)?|surname|familyname|nachname|familienname)$/,
  company: /^(company(name)?|organi[sz]ation(name)?|firma)$/,
  email: /^e?mail\d?(address|adresse|value)?$/,
  phone:
    /^((home|mobile|business|cell)?(tele)?phone\d?(number|no|value)?|mobile?(number|no)?|tel|telefon(nummer)?|handy)$/,
  address: /^((home|postal)?(address|street)(line)?\d?(street)?|strasse|adresse|anschrift)$/,
  postalCode: /^((home|address1)?(post(al)?code(zip)?|zip(code)?)|eircode|plz|postleitzahl)$/,
  city: /^((home|address1)?(city|town|towncity|citytown)|ort|stadt|wohnort)$/,
  county: /^((home|address1)?(county|province|region)(state)?|stateprovince|bundesland)$/,
  country: /^((home|address1)?country(region|code)?|land)$/,
  language: /^(language|locale|sprache)$/,
  accessNeeds: /^(access(needs|requirements)?|barrierefreiheit)$/,
  notes: /^(notes?|comments?|remarks?|notiz(en)?|bemerkung(en)?)$/,
  newsletter:
    /^(e?news(letter)?(consent|optin|ok)?|(e?mail|gdpr)?(marketing)?(optin|consent)|(email|marketing)ok|okto(e?mail)|(accepts|optedinto|email)marketing|marketing|mailinglist|subscribed|einwilligung)$/,
  newsletterAt: /^((newsletter|consent|optin|confirm)(date|time)|einwilligungam)$/,
  newsletterSource: /^((newsletter|consent|optin)source|quelle)$/,
  leftAt: /^(unsub(scribed?)?(time|date|at)|abgemeldetam)$/,
  isOptedOut:
    /^((donot|dont|no)(contact|market(ing)?)|(marketing)?opt(ed)?out|deceased|werbesperre|keinewerbung|verstorben)$/,
  noEmail: /^((donot|dont|no)(emails?|newsletters?)|(email|newsletter)opt(ed)?out|unsubscribed)$/,
  noPost: /^((donot|dont|no)(mail|post)|post(al)?opt(ed)?out)$/,
  noCalls: /^((donot|dont|no)(calls?|phone)|(tele)?phoneopt(ed)?out)$/,
  post: /^(post(al)?(consent|optin|marketing)|(programme|marketing|contact)bypost)$/,
  postAt: /^postconsentdate$/,
  postSource: /^postconsentsource$/,
  telephone: /^(tele)?phone(consent|optin)$/,
  telephoneAt: /^telephoneconsentdate$/,
  telephoneSource: /^telephoneconsentsource$/,
  presenters: /^(promoters?|thirdparty)(consent|optin)$/,
  presentersAt: /^promoterconsentdate$/,
  presentersSource: /^promoterconsentsource$/,
  status: /^(customer|contact|patron)?status$/,
}

const ofCodes = {
  isActive: /^((is)?(active|enabled|valid)|aktiv|gultig)$/,
  isCancelled: /^((date)?(cancel+ed|void(ed)?|blocked|disabled)(on|at|date)?|storniert|gesperrt)$/,
}

/** As a list of tickets may name its buyer's field. */
const ofBuyer = ({ source }: RegExp) =>
  new RegExp(
    `^(purchaser(billing)?|buyer|billing|invoiceaddress|attendee|customer|kaufer)?${source.slice(1)}`,
  )

/**
 * The fields that a column can be, with the headings that mean them. A heading is compared in lower case, without accents,
 * spaces and signs.
 */
export const headingsOf = {
  customers: ofCustomers,
  events: {
    oldId: /^((perf(ormance)?|instance)?id|perf(ormance)?(no|ref|code)|uid)$/,
    name: /^((event|show|performance)?(name|title)|event|show|performance|veranstaltung|vorstellung|titel|stuck)$/,
    production: /^(production|produktion)$/,
    start:
      /^((event|perf(ormance)?|show|instance)?(start(s|date|datetime)?|date(time|andtime)?)|when|datum|termin|beginn|startdatum)$/,
    time: /^((event|perf(ormance)?|show|start)?time|curtain(up)?|uhrzeit|zeit|startzeit)$/,
    end: /^((event)?end(s|date|time)?|ende)$/,
    doors: /^(doors?(open|time)?|einlass)$/,
    location: /^(location|venue|hall|room|space|ort|saal|raum|spielstatte|spielort)$/,
    type: /^((event)?type|genre|category|art|sparte|kategorie)$/,
    presenter: /^(presenter|promoter|company|organi[sz]er|veranstalter)$/,
    description: /^(description|beschreibung)$/,
    capacity: /^(capacity|places|seats|kapazitat|platze)$/,
    price: /^((ticket|adult|full|standard)?price|adults?|full|standard|preis|normalpreis|eintritt)$/,
    currency: /^(currency|wahrung)$/,
    status: /^(status|state)$/,
  },
  tickets: {
    order:
      /^(order(id|code|no|nr|number|ref(erence)?)?|(booking|reservation|transaction)(id|no|number|ref(erence)?)|booking|ref(erence)?(no)?|(bestell|auftrags|buchungs)(nummer|nr)|auftrag)$/,
    barcode:
      /^((ticket)?(bar|qr|strich)codes?(no|number)?|(ticket)?secret|publicid|ticketcode|ticketgeheimnis)$/,
    event:
      /^((event|show|performance)(name|title)?|title|production|veranstaltung|vorstellung|titel|stuck|produktion)$/,
    eventId: /^(event|perf(ormance)?|instance)(id|slug)$/,
    start:
      /^((event|perf(ormance)?|show|instance)?(start(s|date|datetime)?|date(time|andtime)?)|when|datum|termin|beginn|startdatum)$/,
    time: /^((event|perf(ormance)?|show|start)?time|curtain(up)?|uhrzeit|zeit|startzeit)$/,
    area: /^((seat(ing)?)?(area|section|zone)|block|bereich|rang)$/,
    row: /^((seat)?row|(sitz)?reihe)$/,
    seat: /^(seats?(number|no|name)?|(sitz)?platz(nummer|nr|e)?|sitz)$/,
    seatId: /^seat(id|guid)$/,
    priceName:
      /^((ticket|price)(type|class|name|option|category)|type|category|product(name)?|variation|concession|orderitems|preis(art|gruppe)|ermassigung|kartenart|produkt)$/,
    people:
      /^(adults?|child(ren)?|kids|concessions?|concs?|seniors?|students?|comps?|erwachsene|kinder|ermassigte?)$/,
    quantity: /^(quantity|qty|tickets(purchased)?|numberoftickets|count|anzahl|menge|karten)$/,
    price: /^((ticket|unit|paid)?price(paid|each|perticket)?|facevalue|(einzel|karten)?preis)$/,
    total: /^((line|row)?total(price)?|amount|betrag|summe|gesamt(preis|betrag)?)$/,
    paidSum: /^((total|amount)(paid|collected)|paidamount|deposit(paid)?|gezahlt|anzahlung)$/,
    outstanding:
      /^((amount|balance|total)?(outstanding|due|owed|owing|unpaid)|outstanding(amount|balance)|balance|topay|offen(erbetrag)?|restbetrag)$/,
    refunded: /^(refunded(amount)?|amountrefunded|erstattet)$/,
    currency: /^(currency|wahrung)$/,
    status: /^((order|ticket|attendee|payment|zahlungs?)?status|state)$/,
    isPaid: /^(paid|bezahlt)$/,
    isCancelled:
      /^((order|date)?(cancel+ed|voided)(on|at|date)?|cancel+ationdate|void|storniert(am)?|storno(datum)?)$/,
    soldAt:
      /^((order|sale|purchase|booking|created)(date|time)?(on|at)?|(date)?(sold|purchased|booked|ordered)(on|at)?|confirmation|(bestell|kauf|verkaufs)datum|verkauftam)$/,
    season: /^(subscription|package|series|seasonticket|abo(nnement)?)$/,
    oldId: /^(customer|client|patron|contact|kunden?)(id|no|nr|number|nummer|ref)$/,
    name: /^(purchaser|buyer|guest|kaufer|(purchaser|buyer|invoiceaddress|full|customer|contact|attendee)?name|customer|kunde)$/,
    firstName: ofBuyer(ofCustomers.firstName),
    lastName: ofBuyer(ofCustomers.lastName),
    email: ofBuyer(ofCustomers.email),
    phone: ofBuyer(ofCustomers.phone),
    address: ofBuyer(ofCustomers.address),
    postalCode: ofBuyer(ofCustomers.postalCode),
    city: ofBuyer(ofCustomers.city),
    notes: /^((order)?(notes?|comments?)|remarks?|notiz(en)?|bemerkung(en)?)$/,
  },
  'gift-cards': {
    code: /^(((gift)?(card|voucher|certificate)|gutschein|karten?)?(code|number|no|nummer|nr)|(gift)?card|giftvoucher|gutschein)$/,
    balance:
      /^((current|remaining)?balance|(current|remaining)(value|amount)|(balance|value|amount)(left|remaining)|remaining|left|guthaben|rest(wert|betrag|guthaben)?|aktuellerwert|saldo)$/,
    value:
      /^((initial|original|face|issued?|start(ing)?|opening)?(value|amount)(issued)?|(initial|original|start(ing)?|opening)balance|wert|betrag|nennwert)$/,
    currency: /^(currency|wahrung)$/,
    until:
      /^(expir(y|es|ation)(date|on|at)?|(valid)?(until|to|thru|through)|validtill|useby|end(date)?|gultigbis|ablauf(datum)?)$/,
    spent:
      /^((amount|value|date)?(used|redeemed|spent)(amount|value|on|at|date)?|eingelost(am)?|verbraucht)$/,
    isTest: /^test(mode)?(card|gutschein)?$/,
    ...ofCodes,
    status: /^(status|state)$/,
  },
  vouchers: {
    code: /^((voucher|promo|discount|coupon|rabatt|gutschein)?code|voucher|coupon)$/,
    name: /^(name|title|description|tag|bezeichnung)$/,
    discount: /^(discount(value|amount)?|amount(off)?|value|rabatt|nachlass|wert|betrag)$/,
    percent: /^((discount)?percent(age|off)?|prozent)$/,
    setPrice: /^((set|fixed)price|festpreis)$/,
    mode: /^((price|discount)?(mode|effect|type)|art)$/,
    maxUses: /^(max(imum)?(uses|usages)|(usage)?limit|uses(left|allowed)|einlosungen)$/,
    uses: /^((times)?(used|redeemed)|eingelost)$/,
    isSingleUse: /^(singleuse|onetime(use)?|onceonly|einmalig)$/,
    onlyFor:
      /^(events?|shows?|productions?|performances?|validfor|appliesto|min(imum)?(spend|order|amount|tickets)(value)?|veranstaltung|mindestbestellwert)$/,
    ...ofCodes,
    from: /^((valid)?from|start(s|date)?|gultigab)$/,
    until: /^(expir(y|es|ation)(date|on|at)?|(valid)?(until|to)|end(s|date)?|gultigbis|ablauf(datum)?)$/,
    status: /^(status|state)$/,
  },
} satisfies Record<Kind, Record<string, RegExp>>

export type Field<K extends Kind = Kind> = K extends Kind ? keyof (typeof headingsOf)[K] & string : never

export const fieldsOf = <K extends Kind>(kind: K) => Object.keys(headingsOf[kind]) as Field<K>[]

/** Each kind needs one field of each of these groups. */
export const neededFields: { [K in Kind]: Field<K>[][] } = {
  customers: [['name', 'lastName', 'firstName', 'company', 'email']],
  events: [['name', 'production'], ['start']],
  tickets: [['barcode', 'order', 'seat', 'quantity', 'name', 'lastName']],
  'gift-cards': [['code'], ['balance', 'value']],
  vouchers: [['code'], ['discount', 'percent', 'setPrice']],
}

/** A system is known by a heading that only it writes. */
export const systems = {
  pretix: /^(ssoprovider|testmodecard|eventslug|automaticallycheckedin)$/,
  Mailchimp: /^memberrating$/,
  'Google Contacts': /^email1value$/,
  Outlook: /^emaildisplayname$/,
  Eventbrite: /^eventbritefees$/,
  'Hi.Events': /^publicid$/,
  'alf.io': /^reservationid$/,
  'Ticket Tailor': /^paygfees$/,
}

export const ticketHeadings =
  /^(barcodes?|strichcode|(ticket)?secret|ticket(id|type|class|spurchased)|order(id|code|no|number)?|reservationid|publicid|registrationid\w*|bestellnummer)$/
/** These are the barcode, if no column has a better claim. */
export const ticketNumberHeadings = /^((ticket|karten)(id|no|nr|number|nummer)|code|id)$/
export const seatHeadings = /^(rows?|seats?(number)?|reihe|platz|sitz)$/

/** A column with such a heading may say that its row no longer holds, or holds only in part. */
export const tellingHeadings =
  /^(in)?activ|enabled|disabled|cancel|void|blocked|refund|return|redeem|used|spent|^owe|owing|outstanding|balance|deposit|minimum|donot|optout|unsubscribed|deceased|storn|gesperrt|erstatt|eingelost|anzahlung/

/** Of several columns for one of these fields, only the first that is filled is read. */
export const singleFields: readonly Field[] = [
  'event',
  'start',
  'time',
  'price',
  'total',
  'quantity',
  'barcode',
  'code',
  'balance',
  'value',
  'discount',
  'until',
]
