import type { Catalogue } from '../..'
import { count, formatMoney, isOne, seats, tickets } from '../format'

const handBack = (cash: string | undefined) => (cash ? `Geben Sie die ${cash} in bar zurück. ` : '')

export const tillText: Catalogue['tillText'] = {
  sellsAgain: {
    what: 'Sie können wieder verkaufen.',
    next: 'Ihre letzte Änderung fehlt: Prüfen Sie den Warenkorb.',
  },
  tickets,
  isPutAside: customerName => ({
    what: `Der Warenkorb ist für ${customerName} geparkt.`,
    next: 'Strg ↑ holt ihn an jeder Kasse.',
  }),
  seasonAgain: 'Wählen Sie Abos neu, mit Strg+S.',
  holdAgain: n => (isOne(n) ? 'Erneut halten' : `${count(n)} erneut halten`),
  nothingSoldYet: 'Noch nicht verkauft.',
  sellFor: (minor, currency) => `Für ${formatMoney(minor, currency)} verkaufen`,
  take: seat => `${seat} nehmen`,
  retype: priceName => `Diesen Preis statt 1 × ${priceName}`,
  nearest: 'In der Nähe frei:',
  sameSpot: place => `${place} steht an derselben Stelle; nur einer von beiden lässt sich verkaufen.`,
  restrictedView: (place, more, reason) =>
    `Sichteinschränkung${reason ? ` (${reason})` : ''}: ${place}${more > 0 ? ` und ${count(more)} mehr` : ''}.`,
  tellCustomer: 'Weisen Sie vor dem Verkauf darauf hin.',
  unmet: {
    party: (priceName, n) => `${priceName} ist ein Preis für ${count(n)} Personen.`,
    season: (name, n) => `${name} ist ein Preis für ${count(n)} Termine.`,
    seasonAnew: 'Nehmen Sie seine Tickets aus dem Warenkorb, und wählen Sie es neu.',
    from: (priceName, n) => `${priceName} gilt ab ${tickets(n)}.`,
    next: missing => `Nehmen Sie noch ${count(missing)} dazu, oder wählen Sie einen anderen Preis.`,
  },
  ordinarySeats: { what: 'Das sind normale Plätze, keine Rollstuhlplätze.', next: 'Rollstuhlplätze:' },
  parted: (n, patches) => ({
    what: `${seats(n)} in ${count(patches)} getrennten Gruppen.`,
    next: 'Zusammen:',
    nowhere: 'In keiner Zone ist Platz für alle zusammen.',
  }),
  noOtherSeats: (zoneName, n) => ({
    what: `${zoneName} hat ${isOne(n) ? 'keinen anderen Platz' : `keine anderen ${seats(n)} zusammen`}.`,
    next: 'Stattdessen:',
    nowhere: 'Diese bleiben im Warenkorb.',
  }),
  notBeside: (place, beside, n) => ({
    what:
      beside === 0
        ? `Neben ${place} ist nichts frei.`
        : `Neben ${place} war nur Platz für ${count(beside)} von ${count(n)}.`,
    next: isOne(n - beside)
      ? 'Der andere Platz ist der nächstgelegene.'
      : 'Die anderen Plätze sind die nächstgelegenen.',
  }),
  released: (whose, since, number) => ({
    what: `Reservierung ${whose === '' ? number : `von ${whose}`} freigegeben, abgelaufen seit ${since}.`,
    next: whose === '' ? 'Ihre Plätze wurden hier gebraucht.' : `${number} kann nicht mehr abgeholt werden.`,
  }),
  elsewhere: 'Stattdessen:',
  takeFewer: ({ ticketName, left }) => `${count(left)} nehmen · ${ticketName}`,
  takeElsewhere: ({ ticketName, left }) => `${ticketName} · ${count(left)} frei`,
  cancelledMeanwhile: eventName => ({
    what: `${eventName} wurde abgesagt.`,
    next: 'Die Plätze wurden aus dem Warenkorb genommen. Bieten Sie etwas anderes an.',
  }),
  endedEarly: 'Dieser Warenkorb wurde von jemand anderem oder durch eine Wiederherstellung geleert.',
  holdEnded: {
    what: 'Die Zeit ist abgelaufen: Die Plätze sind wieder im Verkauf.',
    next: 'Halten Sie sie erneut, oder wählen Sie andere.',
  },
  extrasAgain: 'Nur die Extras erneut nehmen',
  takeAgain: n => (isOne(n) ? 'Erneut nehmen' : `${count(n)} erneut nehmen`),
  letGo: n => ({ what: `Der Warenkorb wurde geleert${n > 0 ? `: ${tickets(n)}` : ''}.`, next: '' }),
  tender: {
    notMade: {
      what: 'Die Antwort ging verloren. Es wurde sicher nichts gebucht.',
      next: 'Nichts wurde kassiert, und der Warenkorb ist noch da. Versuchen Sie es erneut.',
    },
    wordNotTaken: {
      what: 'Ihre Antwort wurde nicht gespeichert.',
      next: 'Nichts ist geändert. Geben Sie das Ergebnis des Terminals erneut ein.',
    },
    letGo: (number, inHand) => ({
      what: `${number} ist freigegeben: Nichts wurde belastet, die Plätze sind wieder im Verkauf.`,
      next: `${handBack(inHand)}Halten Sie sie erneut, oder bedienen Sie den nächsten Kunden.`,
    }),
    stillReserved: (number, inHand) => ({
      what: `${number} ist nicht bezahlt und bleibt reserviert: Nichts wurde belastet.`,
      next: `${handBack(inHand)}Die Abholung ist im Auftrag weiter möglich.`,
    }),
    refundDue: (number, minor, currency, inHand) => ({
      what: `${formatMoney(minor, currency)} müssen auf die Karte zurück: ${number} ist als „zu erstatten“ markiert.`,
      next: `${handBack(inHand)}Erstatten Sie am Kartenterminal, und bestätigen Sie es dann oben.`,
    }),
    refundDueReader: inHand =>
      `${handBack(inHand)}Erstatten Sie die Kartenzahlung auf der Seite des Auftrags.`,
    refunded: (number, inHand) => ({
      what: `${number} wurde nicht abgeschlossen.`,
      next: `${handBack(inHand)}Die Kartenzahlung wurde erstattet.`,
    }),
    refundDueDriven: inHand =>
      `${handBack(inHand)}Die Leitung zahlt es auf der Seite des Auftrags aus; die Kasse bietet dann die Erstattung auf die Karte an.`,
  },
  exchange: {
    notMade: {
      what: 'Der Umtausch kam sicher nicht zustande.',
      next: inHand =>
        `${handBack(inHand)}Die alten Tickets gelten weiter. Versuchen Sie es erneut, oder brechen Sie ab.`,
    },
  },
}
