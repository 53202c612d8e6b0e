import type { Catalogue } from '..'
import { count, counted } from './format'

const dates = (n: number) => counted(n, 'Termin', 'Termine')

export const seasonsText: Catalogue['seasonsText'] = {
  card: { title: 'Abokarte', dates },
  fixed: dates,
  any: (n, of) => `${count(n)} aus ${count(of)} Terminen`,

  sale: {
    title: 'Abonnement',
    back: 'Zurück zur Kasse',
    none: 'Kein Abo ist im Verkauf. Die Leitung legt eines unter Verwalten → Abos an.',
    packages: 'Abo',
    dates: 'Termine',
    chosen: (n, of) => `${count(n)} von ${count(of)} gewählt`,
    chooseDates: n => `Kreuzen Sie ${dates(n)} an.`,
    people: 'Personen',
    addPeople: 'Drücken Sie für jede Person einen Preis.',
    zone: 'Preiszone',
    anyZone: 'Beste Plätze',
    onCard: 'Eine Karte für alle Termine',
    remove: name => `${name} entfernen`,
    saves: amount => `${amount} weniger als Einzeltickets`,
    oddNight: (when, seat) => `Am ${when}: ${seat}`,
    total: 'Summe, ohne Gebühren',
    hasReservation: name =>
      `${name} hat dieses Abo schon reserviert. Zum Verlängern leeren Sie den Warenkorb und kassieren die Reservierung.`,
    openReservation: number => `${number} öffnen`,
    enoughDates: 'Das sind schon alle Termine. Wählen Sie einen ab, um einen anderen zu wählen.',
    toBasket: 'In den Warenkorb',
    notThere: n =>
      n > 1
        ? `Dieser Platz oder seine Nachbarn sind an den meisten Terminen vergeben; ${count(n)} können dort nicht zusammen sitzen.`
        : 'Dieser Platz ist an den meisten Terminen vergeben.',
    tooMany: most =>
      `Ein Schritt nimmt bis zu ${count(most)} Personen. Verkaufen Sie eine größere Gruppe in zwei Schritten.`,
    noPrice: key => `Dieses Abo hat keinen Preis auf ${key}.`,
    basketFirst: 'Diese Taste gilt an der Kasse. Legen Sie die Abos zuerst mit Enter in den Warenkorb.',
    wheelchair: 'Klicken Sie im Plan auf einen Rollstuhlplatz.',
    typeSeat: 'Ein Platz, etwa F 12',
    oneSeat: 'Tippen Sie nur einen Platz. Die anderen sitzen daneben.',
    noSuchSeat: typed => `Den Platz „${typed}“ gibt es nicht.`,
    taken: 'Eine andere Kasse war schneller. Diese Plätze sind jetzt frei.',
    seats: {
      chosen: 'Gewählt',
      all: 'An allen Terminen frei',
      most: 'An den meisten frei',
      none: 'Nicht zu haben',
    },
    mapKeys: 'Die Pfeiltasten gehen von Platz zu Platz, und Enter wählt einen.',
  },

  packages: {
    title: 'Abos',
    intro: 'Ein Abo verkauft einen Platz an mehreren Terminen.',
    none: 'Es gibt noch kein Abo.',
    add: 'Neues Abo',
    name: 'Name des Abos',
    from: 'Ab',
    state: 'Verkauf',
    onSale: 'Im Verkauf',
    cancelled: 'Abgesagt',
    hasCancelled:
      'Einer seiner Termine ist abgesagt, deshalb ist es nicht zu verkaufen. Ersetzen Sie den Termin, oder nehmen Sie ihn heraus und senken den Preis. Ein Abo braucht zwei Termine.',
    dateCancelled: 'Ein Termin ist abgesagt',
    offSale: 'Nicht im Verkauf',
    change: 'Ändern',
    remove: 'Abo entfernen',
    notFound: 'Dieses Abo gibt es nicht.',
  },

  form: {
    datesHint: 'Abonnenten können kaufen, bevor der Verkauf dieser Termine beginnt.',
    find: 'Termin suchen',
    choose: 'Termine zur Wahl',
    chooseHint: 'Leer: Abonnenten bekommen alle.',
    follows: 'Abo der letzten Spielzeit',
    noneBefore: 'Keines',
    prices: 'Preis für eine Person',
    dearer: (price, singles) => `${price} kostet mehr als die Einzeltickets für ${singles}. Stimmt das?`,
    pricesHint: 'Lassen Sie leer, was Sie nicht anbieten. Grau steht die Summe der Einzeltickets.',
    renewalsKeepPrice:
      'Offene Verlängerungen behalten den Preis, der den Abonnenten genannt wurde. Für einen neuen Preis öffnen Sie die Reservierung und drücken Alt+P.',
    noDates: 'Kreuzen Sie zuerst die Termine an.',
    leaveOut: dates => `Lassen Sie weg: ${dates}.`,
    noZones: 'Diese Termine haben kein Ticket gleichen Namens, also gibt es keinen Preis.',
    save: 'Speichern',
    problems: {
      name: 'Geben Sie dem Abo einen Namen mit bis zu 80 Zeichen.',
      dates: most => `Kreuzen Sie mindestens zwei Termine an, und höchstens ${count(most)}.`,
      sameName: 'Ein anderes Abo heißt schon so. Ergänzen Sie die Spielzeit, etwa 2027/28.',
      currency: 'Diese Termine haben verschiedene Währungen.',
      choose: most => `Geben Sie eine Zahl von 2 bis ${count(most)} ein, oder keine.`,
      price: 'Geben Sie einen Betrag über null ein, etwa 1200 oder 80,50.',
      noPrice: 'Geben Sie mindestens einen Preis ein.',
    },
  },

  subscribers: {
    title: 'Abonnenten',
    none: 'Noch hat niemand abonniert.',
    again: 'Neu zählen',
    someLack:
      'Manchen Abos fehlt ein Termin, den das Angebot jetzt hat. Ihre Plätze sind dafür nicht reserviert: Die Liste unten sagt, wem Sie ihn anbieten sollten.',
    notCounted: 'Die Abonnenten ließen sich nicht zählen. Drücken Sie „Neu zählen“.',
    counting: 'Die Abos werden gezählt…',
    terms: 'Termine und Preise',
    figures: {
      sold: 'Abos',
      renewed: 'Verlängert',
      new: 'Neu',
      waiting: 'Noch nicht bezahlt',
      lost: 'Nicht verlängert',
      salesMinor: 'Bezahlte Termine',
    },
    name: 'Kunde',
    offers: {
      made: 'hat die Plätze aufgegeben',
      missed: 'hat die Frist versäumt',
      'not-made': 'hatte keine Reservierung',
    },
    marks: {
      lacks: date => `kein Platz für ${date}`,
      deposit: 'hat angezahlt',
      bounced: 'die E-Mail kam nicht an',
      noEmail: 'keine E-Mail-Adresse',
      seatsOf: name => `hat die Plätze von ${name}`,
    },
    noName: 'Ohne Namen',
    seats: 'Plätze',
    state: 'Stand',
    save: 'Als CSV speichern',
  },

  renewal: {
    title: 'Verlängerung',
    about: name =>
      `Reserviert die Plätze von ${name} für ihre Inhaber und schreibt ihnen. Was bis zur Frist nicht bezahlt ist, geht in den Verkauf.`,
    running: when =>
      `Die Frist ist ${when}. Eine spätere verlängert die offenen Reservierungen, und wer sie versäumt hat, bekommt eine neue.`,
    tooLate:
      'Der erste Termin liegt jetzt vor der Frist. Setzen Sie eine frühere, und sagen Sie es den Abonnenten.',
    until: 'Frist',
    noDeadline: 'Geben Sie einen Tag ein, der noch kommt.',
    afterFirst: when => `Der erste Termin ist ${when}. Geben Sie eine frühere Frist ein.`,
    beforeTold:
      'Den Abonnenten wurde eine spätere Frist genannt. Behalten Sie diese, oder geben Sie eine spätere ein.',
    would: (held, owners) =>
      held > 0
        ? `Das reserviert ${counted(held, 'Abo', 'Abos')} für ${counted(owners, 'Abonnenten', 'Abonnenten')}.`
        : 'Es gibt keine weiteren Plätze zu reservieren.',
    foreseen: {
      notRenewed: 'Nichts reserviert wird für:',
      moved: 'Diese werden an einem Termin einen anderen Platz haben:',
      unwritten: 'Diese werden keine E-Mail bekommen:',
    },
    begin: 'Plätze reservieren',
    ask: when => `Die Plätze bis ${when} reservieren und ihren Inhabern schreiben?`,
    askAgain: when =>
      `Offene Reservierungen bis ${when} halten, und für alle reservieren, die noch keine hatten oder die Frist versäumt haben? Nur diese erhalten eine E-Mail.`,
    askEarlier: when =>
      `Die offenen Reservierungen auf ${when} verkürzen? Die Abonnenten erhalten keine E-Mail; bitte sagen Sie es ihnen.`,
    setDeadline: 'Diese Frist setzen',
    cutOff:
      'Die Verlängerung wurde unterbrochen; einige Plätze sind vielleicht reserviert. Drücken Sie die Taste erneut: Niemand erhält zwei Reservierungen.',
    noneMore: 'Es wurden keine weiteren Plätze reserviert.',
    answers: { yes: 'Reservieren und schreiben', no: 'Noch nicht' },
    done: (held, owners) =>
      `${counted(held, 'Abo', 'Abos')} für ${counted(owners, 'Abonnenten', 'Abonnenten')} reserviert.`,
    moved: 'Diese haben an einem Termin einen anderen Platz:',
    extended: n =>
      `Frühere Reservierungen, die jetzt diese Frist haben: ${count(n)}. Niemand wurde benachrichtigt.`,
    unwritten: 'Diese bekommen keine E-Mail. Bitte rufen Sie an, oder schreiben Sie:',
    notRenewed: 'Nichts reserviert wurde für:',
    others: n => `Darum auch nicht reserviert: ${counted(n, 'weiterer Platz', 'weitere Plätze')}.`,
    why: {
      'no-name': 'der Auftrag hat keinen Namen, oder sein Kunde wurde gelöscht',
      bought: 'hat dieses Abo schon gekauft, aber weniger Plätze; fragen Sie nach dem Rest',
      unpaid: 'das Abo der letzten Saison ist nur reserviert; reservieren Sie nach der Zahlung erneut',
      declined: 'hat die Plätze aufgegeben',
      'no-price': 'dieses Abo hat keinen Preis für den Platz',
      'no-seats': 'der Platz ist vergeben oder fehlt',
    },
  },
}
