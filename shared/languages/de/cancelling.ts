import type { Catalogue } from '..'
import { count, counted, formatMoney, isOne, tickets } from './format'

const orders = (n: number) => counted(n, 'Auftrag', 'Aufträge')

export const cancellingText: Catalogue['cancellingText'] = {
  topic: 'Ausfall',
  title: 'Absagen oder verschieben',
  back: 'Zurück zur Veranstaltung',
  summary: {
    due: (sum, cash) => `zu erstatten: ${sum}, davon ${cash} bar`,
    toRing: 'noch anzurufen',
    settled: 'Gäste und Geld: nichts zu erstatten',
  },
  standing: {
    managerOnly: 'Nur die Leitung kann absagen oder verschieben.',
    going: n => (n === 0 ? 'Abgesagt. Wird abgeschlossen…' : `Abgesagt. Noch zurückzunehmen: ${orders(n)}.`),
    waitsForCard: 'Eine offene Kartenzahlung muss erst geklärt werden.',
    done: 'Abgesagt. Alle Tickets sind zurückgenommen.',
    next: 'Scannen Sie ein Ticket, oder suchen Sie unten den Namen.',
    postponed: (from, to) => `Verschoben von ${from} auf ${to}.`,
    tooLate:
      'Tickets und Plätze bleiben gültig. Der Einlass hat begonnen; Geld gibt es nur noch als gewöhnliche Erstattung zurück.',
    stayValid:
      'Tickets und Plätze bleiben gültig. Wer für eine andere Zeit gekauft hat und nicht kann, bekommt bis zum Einlass sein Geld zurück.',
    clashes: n =>
      `${counted(n, 'Blankoticket hat', 'Blankotickets haben')} keinen Platz: Bieten Sie einen an, oder das Geld.`,
    otherPlan: 'Auf einen anderen Plan umziehen',
  },
  figures: {
    tickets: (n, reserved) =>
      `Tickets${reserved > 0 ? ` (${count(reserved)} reserviert)` : ''}, ${orders(n)}`,
    taken: 'Wenn alle Geld bekommen',
    due: 'Noch zu erstatten',
    cash: 'Nötiges Bargeld',
    ofItCash: 'Davon bar',
    bank: 'Karte, Überweisung',
    gift: 'Geschenkkarten',
    elsewhere: 'Anderswo verkauft',
    paid: 'Erledigt',
  },
  reason: 'Der Grund, wie ihn die E-Mail an die Gäste nennen soll (freiwillig)',
  cancel: {
    open: 'Vorstellung absagen…',
    ask: (n, sum) =>
      `Endgültig absagen? ${tickets(n)} ${isOne(n) ? 'verfällt' : 'verfallen'}, und ${sum} gehen zurück: auf Geschenkkarten sofort, der Rest, wenn Sie ihn auszahlen.`,
    isPast: when => `Beginn war ${when}. Auch wer da war, bekommt sein Geld zurück.`,
    hasBegun: 'Der Einlass hat begonnen. Auch wer schon im Haus ist, bekommt sein Geld zurück.',
    answers: { yes: 'Vorstellung absagen', no: 'Behalten' },
  },
  postpone: {
    open: 'Verschieben…',
    start: 'Neuer Beginn',
    same: 'Geben Sie einen neuen Termin ein.',
    ask: when =>
      `Auf ${when} verschieben? Die Tickets bleiben gültig. Wer für eine andere Zeit gekauft hat, kann bis zum Einlass sein Geld zurückbekommen.`,
    past: 'Diese Zeit ist vorbei.',
    isPast: when =>
      `Beginn war ${when}. Falls sie stattgefunden hat, verschieben Sie sie nicht: Ihre Einnahmen gälten wieder als den Gästen geschuldet.`,
    far: months => `Das ist ${count(months)} Monate später. Prüfen Sie das Jahr.`,
    overlaps: (name, when) => `${name} braucht den Saal am ${when}.`,
    otherPlan: name =>
      `An diesem Tag hat der Saal für ${name} einen anderen Plan. Diese Vorstellung behält Plan und Plätze, bis Sie sie umziehen.`,
    answers: { yes: 'Verschieben', no: 'Termin ändern' },
    earlier: {
      ask: when =>
        `Auf ${when} vorverlegen? Die Tickets bleiben gültig. Wer für eine andere Zeit gekauft hat, kann bis zum Einlass sein Geld zurückbekommen.`,
      warning: old => `Das ist früher als ${old}. Wer nichts davon erfährt, kommt zu spät.`,
      answers: { yes: 'Vorverlegen', no: 'Termin ändern' },
    },
  },
  lists: { all: 'Alle', phone: 'Telefonliste', bank: 'Bankliste' },
  empty: {
    all: 'Niemand hat ein Ticket.',
    phone: 'Von den Betroffenen hat niemand eine Telefonnummer hinterlassen.',
    bank: 'Auf Karten und Konten ist nichts von Hand zu erstatten.',
  },
  find: 'Name, Platz, Nummer',
  several: n => `${orders(n)} passen. Wählen Sie mit ↑ und ↓, und drücken Sie Enter.`,
  more: n => `${count(n)} weitere. Suchen Sie danach; Ausdruck und Datei enthalten alle.`,
  calls: {
    title: 'Erreicht',
    tick: name => `${name} weiß Bescheid`,
    reached: (n, all) => `${count(n)} von ${count(all)} erreicht. Jede Kasse zeigt die Haken.`,
  },
  mailLate: 'Wird vielleicht zu spät gelesen',
  mailed: n => `Nicht aufgeführt: ${orders(n)} mit E-Mail spätestens drei Stunden vor Beginn.`,
  notOnThisList: 'Nicht auf dieser Liste. Enter sucht unter allen.',
  mailsComing:
    'Die E-Mails entstehen gerade, die Liste kann sich noch ändern. Drucken Sie, wenn diese Zeile verschwunden ist.',
  noMail: 'Das Haus verschickt keine E-Mails. Schreiben Sie selbst an alle, die kein Telefon haben.',
  unreachable: n => `${orders(n)} ohne Telefon und E-Mail: Machen Sie einen Aushang.`,
  print: 'Drucken',
  save: 'CSV',
  keptOf: (kept, all) => `${kept} von ${all} behalten`,
  columns: {
    name: 'Name',
    phone: 'Telefon',
    email: 'E-Mail',
    number: 'Auftrag',
    tickets: 'Tickets',
    money: 'Geld',
    state: 'Stand',
    payment: 'Zahlung',
  },
  states: {
    'has-tickets': 'Hat Tickets',
    'being-cancelled': 'Wird abgesagt',
    'no-place': 'Hat keinen Platz',
    reserved: 'Reserviert',
    paying: 'Kartenzahlung offen',
    due: 'Zu erstatten',
    'paid-back': 'Zurückgezahlt',
    'gift-card': 'Geschenkkarte',
    'other-date': 'Anderer Termin',
    'other-date-ended': 'Anderer Termin zurückgegeben',
    waiting: 'Warteliste',
    released: 'Nichts zu erstatten',
  },
  bank: {
    total: (n, sum) => `Zusammen ${sum} für ${orders(n)}`,
    all: 'Alle ankreuzen',
    tick: number => `Die Bank hat ${number} bezahlt`,
    reference: 'Referenz der Bank',
    missing: 'Kreuzen Sie Zeilen an, und geben Sie die Referenz ein.',
    book: 'Die Bank hat gezahlt…',
    ask: (n, sum) => `Sind ${sum} für ${orders(n)} vom Konto abgegangen?`,
    hidden: n => `Ihre Suche verbirgt ${count(n)} der angehakten Aufträge.`,
    answers: { yes: 'Als bezahlt buchen', no: 'Noch nicht' },
    did: n => `${orders(n)} als bezahlt gebucht.`,
    paidBefore: numbers => `Schon an einer Kasse erledigt; prüfen Sie, ob doppelt gezahlt wurde: ${numbers}`,
  },
  stripe: {
    start: 'Stripe-Zahlungen erstatten…',
    ready: (n, sum) => `${sum} für ${orders(n)} können direkt auf die Karten zurückgehen.`,
    ask: (n, sum) => `${sum} für ${orders(n)} über Stripe erstatten? Das lässt sich nicht rückgängig machen.`,
    answers: { yes: 'Auf die Karten erstatten', no: 'Noch nicht' },
    progress: (done, all) => `Erstattung über Stripe: ${count(done)} von ${count(all)} erledigt`,
    continues:
      'Sie können diese Seite verlassen. Die Erstattungen laufen weiter, solange eine Kasse mit dem Stripe-Schlüssel läuft.',
    unfunded: sum => `Erstattungen über ${sum} warten auf Guthaben in Ihrem Stripe-Konto.`,
    addFunds:
      'Laden Sie im Stripe-Dashboard Guthaben auf, dann zahlt Stripe sie aus. Erstatten Sie nicht auf anderem Weg.',
    failed: 'Erstattung fehlgeschlagen und wieder offen:',
    needsCard: 'Mit Interac bezahlt, der Gast muss die Karte mitbringen:',
    frozen: 'Angefochten oder im Stripe-Dashboard erstattet:',
    more: n => `und ${count(n)} weitere`,
  },
  window: {
    cancelled: (name, when) => `${name}, ${when}, ist abgesagt.`,
    postponed: (name, when) => `${name} ist auf ${when} verschoben.`,
    gaveUp: (name, when) => `Tickets für ${name} wurden wegen der Verschiebung auf ${when} zurückgegeben.`,
    clash: (name, when) => `Der Platz dieses Blankotickets war nicht frei: ${name}, ${when}.`,
    inAMoment: 'Erstatten Sie nicht von Hand. Sobald dieser Auftrag an der Reihe ist, steht hier der Betrag.',
    stayValid: 'Die Tickets und ihre Plätze bleiben gültig.',
    staysReserved: 'Dieselben Plätze sind für den neuen Termin reserviert.',
    noPlace: 'Nehmen Sie das Blankoticket mit Alt+L zurück, und geben Sie dann einen Platz oder das Geld.',
    thenPlace: 'Der Gast wählt dann: Geld, Geschenkkarte oder einen Platz.',
    spendsGift: 'Das Geld ist auf der Geschenkkarte des Gastes. Die Buchung zieht es dort ab.',
    showsGift: end => `Hat der Gast Ihnen die Geschenkkarte mit der Endung ${end} gezeigt?`,
    takeBack: n => `${tickets(n)} zurücknehmen`,
    thenChoose: 'Die Plätze gehen in den Verkauf. Der Gast wählt dann, was mit dem Geld geschieht.',
    gaveGift: (minor, currency) => `${formatMoney(minor, currency)} sind auf einer neuen Geschenkkarte`,
    date: 'Termin',
    dayOfMonth: 'Oder den Tag des Monats eingeben',
    notThatDay: 'An diesem Tag gibt es keinen Termin mit Plätzen.',
    places: { same: 'Dieselben Plätze', other: 'Andere Plätze', apart: 'Getrennte Plätze' },
    sitApart: seats => `Diese Plätze liegen nicht nebeneinander: ${seats}. Ist der Gast einverstanden?`,
    wheelchair: place => `${place} ist ein Rollstuhlplatz`,
    book: when => `${when} buchen`,
    hasThatDate: 'Die Bestellung hat diesen Termin schon',
    samePrice: isExchange =>
      `Der Gast zahlt nichts dazu. Ist der Termin günstiger, ${isExchange ? 'bleibt der Rest zu erstatten' : 'kommt der Rest auf eine Geschenkkarte'}.`,
    exchanged: isForCollection =>
      `Die Tickets sind umgetauscht. Es ist nichts zu zahlen.${isForCollection ? ' Sie wurden nicht gedruckt, weil die Bestellung zur Abholung hinterlegt ist.' : ''}`,
    noDate:
      'Diese Produktion hat keinen anderen Termin im Verkauf. Eine Geschenkkarte gilt für jede Veranstaltung.',
    noPlaces:
      'Kein anderer Termin hat solche Plätze. Geben Sie eine Geschenkkarte aus, und wählen Sie Plätze an der Kasse.',
    rebooked: (number, restMinor, currency) =>
      `Diese Tickets ersetzen die von ${number}. Es ist nichts zu zahlen.${restMinor > 0 ? ` ${formatMoney(restMinor, currency)} bleiben auf einer neuen Geschenkkarte: Händigen Sie sie aus. Ihr PDF ist bei ${number}.` : ''}`,
    hadOtherDate: number => `Der andere Termin des Gastes gilt nicht mehr. Zum Geld siehe ${number}.`,
    hasOtherDate: number => `Der Gast hat einen anderen Termin: ${number}`,
  },
}
