import type { Catalogue } from '../..'
import { drawerPaperText } from '../drawers/papers'
import { bookings } from '../exports/bookings'
import { count, counted, listOf } from '../format'

export const dayPageText: Catalogue['dayPageText'] = {
  day: 'Geschäftstag',
  earlier: 'Der Tag davor (Alt+Bild auf)',
  later: 'Der Tag danach (Alt+Bild ab)',
  print: 'Drucken',
  lastWithSales: 'Der letzte Tag mit Verkäufen vor heute',
  toBookings: 'Buchungen dieses Tages',
  toDrawers: 'Zur Kassenlade',
  toReport: 'Z-Bericht öffnen',
  drawer: drawerPaperText.drawerNamed,
  signatures: ['Datum, erstellt von', 'Datum, geprüft von'],
  findings: {
    unclosed: {
      says: ({ of, day }) => `Niemand hat die Schicht der Kassenlade ${of} vom ${day} abgeschlossen.`,
      next: 'Zählen Sie ihr Bargeld, und schließen Sie sie ab.',
    },
    disagrees: {
      says: ({ of, sum, isLess }) =>
        `Die Aufträge ergeben ${sum} ${isLess ? 'weniger' : 'mehr'} als Z-Bericht ${of}.`,
      next: 'Unterschreiben Sie nicht. Ein Admin startet die Prüfung.',
    },
    misdated: {
      says: ({ of, day }) => `Die Schicht der Kassenlade ${of} vom ${day} gehört vielleicht zu diesem Tag.`,
      next: 'Eine Uhr ging wohl falsch, daher fehlen hier ihre Einnahmen. Schließen Sie sie ab, bevor Sie unterschreiben.',
    },
    misdatedReport: {
      says: ({ of, day }) => `Die Schicht vom ${day} in Z-Bericht ${of} gehört vielleicht zu diesem Tag.`,
      next: 'Eine Uhr ging wohl falsch, daher fehlen hier ihre Einnahmen. Prüfen Sie den Bericht, bevor Sie unterschreiben.',
    },
    card: {
      says: ({ of }) => `Die Kartenzahlung zu Auftrag ${of} wartet noch auf ihre Antwort.`,
      next: 'Beantworten Sie sie im Verkauf, bevor Sie unterschreiben: Sie kann die Einnahmen erhöhen.',
    },
    difference: {
      says: ({ of, sum, isLess }) => `Z-Bericht ${of} hat ${sum} zu ${isLess ? 'wenig' : 'viel'} Bargeld.`,
      next: 'Sehen Sie die Schicht an, und fragen Sie nach. Mit der Freigabe nehmen Sie die Differenz an.',
    },
    reopened: {
      says: ({ of, day }) =>
        `Die Schicht der Kassenlade ${of} vom ${day} kann seit der Wiederherstellung oder Übernahme unvollständig sein. Vielleicht hat sie schon einen Z-Bericht auf Papier.`,
      next: 'Starten Sie zuerst ihre Kasse, falls das geht. Sonst zählen Sie, was jetzt in der Lade ist, und schließen Sie die Schicht ab.',
    },
    restoredDifference: {
      says: ({ of, sum, isLess }) =>
        `Z-Bericht ${of} hat nach vielleicht unvollständigen Zahlen ${sum} zu ${isLess ? 'wenig' : 'viel'} Bargeld.`,
      next: 'Das muss niemandes Fehler sein. Korrigieren Sie den Tresor nur, wenn die Kasse nicht zurückkommt: siehe „After a restore“ im Handbuch.',
    },
    recovered: {
      says: ({ of, sum, isLess }) =>
        `Nach dem Abschluss von Z-Bericht ${of} hat eine Kasse ${isLess ? 'Erstattungen' : 'Einnahmen'} von ${sum} nachgemeldet.`,
      next: 'Sie stehen in den Zahlen des Tages und brauchen keine Korrektur.',
    },
    restored: {
      says: ({ of }) =>
        `Die Schicht von Z-Bericht ${of} kann seit der Wiederherstellung oder Übernahme unvollständig sein. Vielleicht hat sie schon einen Z-Bericht auf Papier.`,
      next: 'Legen Sie beide Berichte zusammen ab, und buchen Sie ihre Belege nur einmal.',
    },
    safe: {
      says: ({ sum, isLess }) => `Der Tresor wurde gezählt und hat ${sum} zu ${isLess ? 'wenig' : 'viel'}.`,
      next: 'Prüfen Sie die Bewegungen seit der letzten Zählung. Sein Z-Bericht steht unten bei den Schichten.',
    },
    machine: {
      says: ({ of, sum, isLess }) =>
        `Das Kartenterminal an ${of} hat ${sum} ${isLess ? 'weniger' : 'mehr'} als die Aufträge.`,
      next: 'Vergleichen Sie seine Belege mit den Aufträgen, und buchen Sie eine falsch erfasste Zahlung um.',
    },
    ownMethod: {
      says: ({ of, sum, isLess }) =>
        `${of}: Gezählt sind ${sum} ${isLess ? 'weniger' : 'mehr'} als in den Aufträgen.`,
      next: 'Vergleichen Sie die Lade mit der Liste im Z-Bericht, und buchen Sie eine falsch erfasste Zahlung um.',
    },
    alone: {
      says: ({ of }) =>
        `${counted(Number(of), 'Auszahlung geschah', 'Auszahlungen geschahen')} ohne Aufsicht.`,
      next: 'Lesen Sie unten jede Begründung, und geben Sie sie frei.',
    },
    uncounted: {
      says: ({ sum, isLess }) =>
        `Per Saldo wurden ${sum} in bar ohne Schicht ${isLess ? 'ausgezahlt' : 'eingenommen'} und daher nicht gezählt.`,
      next: 'Zählen Sie von Hand. Schichten für alles Bargeld verlangen Sie unter Verwaltung → Geld.',
    },
    going: {
      says: ({ of }) =>
        `Der Tag läuft noch: ${counted(Number(of), 'Schicht ist', 'Schichten sind')} nicht abgeschlossen.`,
      next: 'Eine Kassenlade wird verglichen, sobald ihre Schicht abgeschlossen ist.',
    },
    due: {
      says: ({ sum }) => `${sum} sind noch an Kunden zu erstatten.`,
      next: 'Sie stehen unter „Erstattungen“.',
    },
    balanced: {
      says: () =>
        'Ohne Schicht wurde gleich viel Bargeld eingenommen und ausgezahlt. Es steht auf keinem Z-Bericht.',
      next: 'Schichten für alles Bargeld verlangen Sie unter Verwaltung → Geld.',
    },
    waiting: {
      says: ({ of }) => `${counted(Number(of), 'Schicht wartet', 'Schichten warten')} auf Ihre Freigabe.`,
      next: 'Alt+A gibt die nächste frei.',
    },
    safeCorrected: {
      says: ({ sum, isLess }) =>
        `Eine Korrektur der Tresorzählung hat ${sum} ${isLess ? 'entnommen' : 'eingelegt'}.`,
      next: '',
    },
    unapproved: {
      says: ({ of }) =>
        `Alles stimmt. ${counted(Number(of), 'Schicht wartet', 'Schichten warten')} auf Ihre Freigabe.`,
      next: 'Alt+A gibt die nächste frei.',
    },
    raised: {
      says: ({ of, sum, isLess }) =>
        `Z-Bericht ${of} ist freigegeben, aber spätere Buchungen haben seine Differenz vergrößert. Er hat jetzt ${sum} zu ${isLess ? 'wenig' : 'viel'} Bargeld.`,
      next: 'Die Freigabe kann älter sein. Prüfen Sie die Korrekturen und Umbuchungen auf der Seite dieses Z-Berichts.',
    },
    accepted: {
      says: ({ of, sum, isLess }) =>
        `Z-Bericht ${of} ist freigegeben. Er hat ${sum} zu ${isLess ? 'wenig' : 'viel'} Bargeld.`,
      next: 'Die Differenz hat ihre eigene Buchung. Es ist nichts mehr zu tun.',
    },
    right: { says: () => 'Alles stimmt.', next: 'Es ist nichts mehr zu tun.' },
    corrected: {
      says: ({ of, sum, isLess }) =>
        `Eine Korrektur zu Z-Bericht ${of} hat ${sum} ${isLess ? 'aus dem Tresor genommen' : 'in den Tresor gelegt'}.`,
      next: '',
    },
    rebooked: {
      says: ({ of, sum, isLess }) =>
        `Im Saldo wurden ${sum} aus Z-Bericht ${of} später von ${isLess ? 'Karte auf bar' : 'bar auf Karte'} umgebucht.`,
      next: '',
    },
    carried: {
      says: ({ of, sum }) =>
        `Die Summe des Kartenterminals an ${of} enthielt ${sum}, genau die Kartenzahlungen einer zweiten Kasse.`,
      next: 'Das stimmt, wenn das Terminal von einer Kasse zur anderen getragen wurde.',
    },
    afterCount: {
      says: ({ of, sum, isLess }) =>
        `Nach der Zählung des Kartenterminals an ${of} wurden dort per Saldo ${sum} ${isLess ? 'auf Karten erstattet' : 'mit Karte bezahlt'}.`,
      next: '',
    },
    empty: { says: () => 'An diesem Tag floss kein Geld.', next: '' },
  },
  totals: {
    byAgencies: sum =>
      `Daneben haben Vorverkaufsstellen ${sum} erstattet. Die Schichten unten enthalten das.`,
    byGiftCard: sum =>
      `Daneben Geschenkkarten, abzüglich der Erstattungen darauf: ${sum}. Die Schichten unten enthalten das.`,
  },
  alone: { title: 'Ohne Aufsicht', refund: number => `Erstattung, ${number}`, cashOut: 'Entnahme' },
  shifts: {
    title: 'Schichten',
    shift: 'Schicht',
    status: 'Stand',
    report: z => `Z ${z}`,
    states: { open: 'Offen', paused: 'Unterbrochen', counting: 'Abzuschließen' },
    approve: 'Freigeben',
    recounted: sums => `Gezählt ${sums.join(', dann ')}`,
    changed: (what, figures) => `${what}: ${figures.join(', dann ')}`,
    without: 'Ohne Schicht',
    recovered: z => `Nachgemeldet zu Z ${z}`,
    spotCounted: difference => `Zwischenzählung, Differenz ${difference}`,
    voids: (n, sum) => `${counted(n, 'Storno', 'Stornos')}, ${sum}`,
    openings: n => `${counted(n, 'Öffnung', 'Öffnungen')} ohne Verkauf`,
    notApproved: 'Nicht freigegeben',
    approvedBy: name => `Freigabe: ${name}`,
    none: 'Es wurde keine Schicht geöffnet.',
  },
  ownMethods: 'Weitere Zahlarten',
  cards: {
    title: 'Kartenzahlungen nach Kasse',
    later: sum => `${sum} nach der Zählung, nicht verglichen`,
    none: 'Niemand hat mit Karte bezahlt.',
  },
  withoutShift: {
    title: 'Online, am Automaten oder ohne Schicht: Einnahmen minus Auszahlungen',
    none: 'Nichts.',
  },
  movements: {
    doubt: (z, sum) =>
      `Z-Bericht ${z} ist freigegeben. Ohne diese Korrektur ändert sich seine Differenz um ${sum}. Zurückbuchen?`,
    answers: { yes: 'Ja, zurückbuchen', no: 'Behalten' },
    ofZ: z => `Z-Bericht ${z}`,
    title: 'Bewegungen',
    when: 'Wann',
    ofNextDay: 'Folgetag, hier nicht gezählt',
    who: 'Wer',
    none: 'Ohne Verkauf floss kein Bargeld.',
  },
  safe: {
    title: 'Tresor und Anfangsbestände',
    float: number => `Für morgen in Kassenlade ${number}`,
    atEnd: 'Im Tresor nach diesem Tag',
    now: 'Jetzt im Tresor',
    belowZero:
      'Der Tresor gab Bargeld aus, das nie gebucht wurde. Erfassen Sie es unter Kassenlade → Tresor → Einlage.',
    bag: 'Geldtasche für die Bank',
    amount: 'Betrag',
    bagNumber: 'Nummer der Tasche',
    make: 'Aus dem Tresor nehmen',
    made: sum => `${sum} sind in der Tasche.`,
    noAmount: 'Geben Sie einen Betrag über null ein, etwa 1500 oder 1500,50.',
    tooMuch: 'So viel ist nicht im Tresor.',
    noBag: 'Geben Sie ihre Nummer oder eine Notiz ein.',
  },
}

export const accountsText: Catalogue['accountsText'] = {
  accounts: bookings.accounts,
  movements: drawerPaperText.movements,
  columns: bookings.columns,
  layout: 'Aufbau der Datei',
  layouts: {
    journal: 'Mit Netto und Steuer',
    xero: 'Xero',
    quickbooks: 'QuickBooks Online',
    simple: 'Fünf Spalten',
  },
  severalFiles: files =>
    `Das Programm begrenzt die Zeilen einer Datei, daher enthält das Archiv ${files} Dateien. Importieren Sie jede.`,
  months: {
    title: 'Monatsabschluss',
    about:
      'Schließen Sie einen Monat ab, bevor Sie ihn weitergeben. Seine Zeilen stehen dann fest; Korrekturen kommen in den offenen Monat.',
    closed: (month, by) => `Abgeschlossen bis einschließlich ${month}, von ${by}.`,
    notClosed: 'Nicht alle diese Tage sind abgeschlossen; ihre Zahlen können sich noch ändern.',
    check: {
      title: 'Vor dem Abschluss',
      clear:
        'Alles Bargeld ist gezählt, alle Schichten sind freigegeben, und mit allen Veranstaltern ist abgerechnet.',
      left: points => `Noch offen: ${points.join('; ')}.`,
      unclosed: 'Schichten, die niemand abgeschlossen hat',
      uncounted: 'Bargeld ohne Schicht, nicht gezählt',
      unapproved: 'Schichten und Auszahlungen ohne Freigabe',
      unsettled: 'Nicht mit dem Veranstalter abgerechnet, oder seither geändert',
      due: 'Am Monatsende noch zu erstatten',
      inAll: sum => `insgesamt ${sum}`,
      all: n => `Alle ${count(n)} zeigen`,
    },
    review: month => `${month} zum Abschluss prüfen`,
    close: month => `${month} abschließen`,
    ask: month =>
      `${month} und alle Monate davor in allen Währungen abschließen? Das lässt sich nicht zurücknehmen.`,
    answers: { yes: 'Endgültig abschließen', no: 'Offen lassen' },
  },
  ofProduction: {
    title: 'Steuer und Gebühr',
    about: 'Für jeden Termin dieser Produktion, auch für neue. Verkaufte Tickets bleiben, wie sie sind.',
    rate: 'Steuersatz',
    asHouse: amount => `Leer: wie das Haus, ${amount}.`,
    taxName: 'Name der Steuer',
    exemptHint: '0: steuerfrei.',
    hasOwnTaxes: 'Diese Produktion hat andere Steuern als das Haus',
    usualFee: 'Vorverkaufsgebühr',
  },
  save: 'Als CSV speichern',
  unpaidInvoices: n =>
    `Die Steuer ${n === 1 ? 'einer offenen Rechnung' : `von ${count(n)} offenen Rechnungen`} ist nicht enthalten.`,
  unpaidInvoicesWhy:
    'Eine Rechnung zählt am Tag ihrer Zahlung. Wenn Sie nach Rechnungsdatum versteuern, berücksichtigen Sie die offenen Rechnungen in Ihrer Erklärung.',
  byAccount: 'Summen je Konto',
  lines: 'Buchungszeilen',
  firstLines: (shown, all) =>
    `Die ersten ${count(shown)} von ${count(all)} Journalzeilen; jede Datei umfasst den ganzen Zeitraum`,
  none: 'An diesen Tagen wurde nichts gebucht.',
  owedAt: day => `Den Kunden geschuldet, Stand ${day}`,
  form: {
    title: 'Die Konten des Hauses',
    about:
      'Tragen Sie die Nummern und Namen Ihrer Buchhaltung ein. Sie gelten an jeder Kasse, auch für vergangene Tage.',
    change: 'Ändern',
    cancel: 'Abbrechen',
    save: 'Speichern',
    nameOf: account => `Name: ${account}`,
    saved: 'Die Konten sind gespeichert.',
    unsaved: 'Noch nicht gespeichert',
    notInFile:
      'Ihre Änderungen an den Konten sind nicht gespeichert. Die Datei hätte die alten Nummern und Namen.',
    fileAnswers: { yes: 'Alte Konten verwenden', no: 'Abbrechen' },
    shared: (accounts, by) =>
      `${listOf(accounts.map(account => `„${account}“`))} teilen sich „${by}“; das Programm Ihrer Buchhaltung kann sie daher zusammenzählen.`,
    answers: { yes: 'Trotzdem speichern', no: 'Korrigieren' },
    noTax: 'Xeros Steuersatz für Zeilen ohne Steuer',
    refusedAccounts:
      'Xero lehnt Buchungen auf Bankkonten und auf die Sammelkonten für Forderungen und Verbindlichkeiten ab. QuickBooks lehnt diese Sammelkonten ab, weil die Zeilen keinen Kunden oder Lieferanten nennen. Verwenden Sie Verrechnungskonten.',
    noTaxHint: 'Jede Zeile erhält ihn, damit Xero die Steuer nicht noch einmal aufschlägt.',
    empty: 'Geben Sie eine Nummer oder einen Namen ein.',
  },
}
