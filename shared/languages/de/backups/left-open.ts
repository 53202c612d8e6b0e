import type { Catalogue } from '../..'
import { count, counted, isOne, listOf } from '../format'

const firstOf = (all: readonly string[]) =>
  listOf(all.length > 4 ? [...all.slice(0, 3), `${count(all.length - 3)} weitere`] : all)

export const leftOpenText: Catalogue['leftOpenText'] = {
  waiting: {
    title: 'Die Bücher sind seit der Wiederherstellung oder Übernahme unvollständig',
    next: 'Unter Cluster → Sicherungen sieht ein Admin, welche Kassen zu starten sind, und entscheidet über den Rest.',
  },
  gaps: {
    title: 'Eine Wiederherstellung hat Lücken in den Büchern hinterlassen',
    next: 'Legen Sie die gedruckten Z-Berichte, Belege und Rechnungen zur Buchhaltung. Was daraus neu erfasst wurde, steht schon in den Zahlen: Buchen Sie es nicht doppelt.',
  },
  tills: names =>
    `${listOf(names)} ${isOne(names.length) ? 'hat' : 'haben'} noch nicht gemeldet, was dort zuletzt geschah.`,
  sales: numbers =>
    `${firstOf(numbers)} ${isOne(numbers.length) ? 'wartet' : 'warten'} auf eine Entscheidung.`,
  conflicts: howMany =>
    `${counted(howMany, 'verlorene Änderung wartet', 'verlorene Änderungen warten')} auf eine Entscheidung.`,
  skippedZ: (from, to) =>
    from === to
      ? `Z-Bericht ${from} fehlt; seine Nummer wurde übersprungen.`
      : `Die Z-Berichte ${from} bis ${to} fehlen; ihre Nummern wurden übersprungen.`,
  skippedMovements: (from, to) =>
    from === to
      ? `Geldbewegung ${from} fehlt; ihre Nummer wurde übersprungen.`
      : `Die Geldbewegungen ${from} bis ${to} fehlen; ihre Nummern wurden übersprungen.`,
  skippedPapers: upTo =>
    `Die Nummern bis ${listOf(upTo)} wurden übersprungen. Ihre Aufträge, Belege und Rechnungen gibt es nur auf Papier.`,
  lostTills: names =>
    `Die letzten Aufträge, Belege und Rechnungen von ${listOf(names)} fehlen, soweit keine andere Kasse sie zurückgebracht und niemand sie neu erfasst hat.`,
  lostOrder: tills =>
    `Die letzten Aufträge und Geschenkkarten von ${listOf(tills)} können seit der Wiederherstellung oder Übernahme fehlen. Zeigen Sie Ticket oder Beleg der Leitung: siehe „After a restore“ im Handbuch.`,
  orderMayLack: {
    title: 'Dieser Auftrag kann unvollständig sein',
    next: tills =>
      `Eine spätere Zahlung oder Erstattung an ${listOf(tills)} kann fehlen. Fragen Sie nach dem Beleg, bevor Sie Geld annehmen oder auszahlen.`,
  },
  reentry: {
    says: tills => `An ${listOf(tills)} verkaufte Plätze können frei erscheinen`,
    next: 'Diese Verkäufe sind noch vom Papier neu zu erfassen.',
    title: 'Verlorenes neu erfassen',
    steps: [
      'Geben Sie unter Kassenlade die letzten Nummern auf Papier ein, falls die Kasse danach fragt.',
      'Zählen und schließen Sie jede wieder offene Lade, aber nicht den Tresor. Korrigieren Sie die Differenz an ihrem Z-Bericht.',
      'Erfassen Sie in einer neuen Schicht fehlende Verkäufe, Reservierungen, Rechnungen, Zahlungen, Erstattungen, Geschenkkarten und Barausgaben. Bewegen Sie kein Geld.',
      'Buchen Sie das Bargeld dieser Schicht in den Tresor, und schließen Sie sie.',
      'Erfassen Sie am Tresor, was zur Bank ging oder von dort kam. Zählen und schließen Sie dann den Tresor.',
      'Prüfen Sie auf dieser Seite, ob der Ordner der Sicherungen auf einem anderen Laufwerk liegt.',
    ],
    manual: '„After a restore“ im Handbuch erklärt jeden Schritt.',
    done: 'Alles ist erfasst',
    doubt: till =>
      `Diese Erinnerung beenden? Die Kassen warnen dann nicht mehr, dass an ${till} verkaufte Plätze frei erscheinen können.`,
    answers: { yes: 'Ja, beenden', no: 'Behalten' },
  },
  shiftAdvice:
    'Eine Differenz muss also niemandes Fehler sein. Korrigieren Sie den Tresor nur, wenn jene Kasse nicht zurückkommt. Wie das geht und welcher Z-Bericht gilt, steht im Handbuch unter „After a restore“.',
  strayCash: (shift, sum) =>
    `${sum} Bargeld gehören zur fehlenden Schicht ${shift} und stehen hier auf keinem Z-Bericht.`,
  giveUpAnswers: { yes: 'Ja, nicht mehr warten', no: 'Weiter warten' },
  giveUp: till =>
    `Nicht mehr auf ${till} warten? Was nur diese Kasse weiß, fehlt weiter, und dort verkaufte Plätze können erneut verkauft werden.`,
}

export const paperNumbersText: Catalogue['paperNumbersText'] = {
  title: 'Letzte Nummern auf Papier',
  why: tills => `Das Haus hat ohne ${listOf(tills)} weitergemacht.`,
  startOrCorrect:
    'Fragen Sie einen Admin, welche Kassen zu starten sind, oder tragen Sie höhere Nummern ein.',
  correct: 'Ändern Sie jede Nummer, die auf Papier höher ist.',
  where: 'Siehe „Letzte Nummern“ im neuesten Z-Bericht, und spätere Belege.',
  ofVenue: 'Im ganzen Haus',
  ofTill: terminalId => `Nur Nummern, die mit ${terminalId} beginnen`,
  series: {
    lastZ: 'Z-Bericht',
    lastShift: 'Schicht',
    lastMovement: 'Bewegung',
    lastSettlement: 'Abrechnung',
    lastOrder: 'Auftrag',
    lastReceipt: 'Beleg',
    lastInvoice: 'Rechnung',
  },
  noNumber: 'Geben Sie nur die Ziffern der Nummer ein. Nummern anderer Kassen zählen hier nicht.',
  confirm: 'Weiter',
  answers: { yes: 'Ja, weiter', no: 'Erneut prüfen' },
  noneHigher: 'Ist keine Nummer auf Papier höher? Die Frage kommt nur einmal.',
  higher: numbers => `Nach ${listOf(numbers)} weiterzählen? Das lässt sich nicht zurücknehmen.`,
  due: {
    says: 'Noch fehlen die letzten Nummern auf Papier',
    next: 'Geben Sie sie unter Kassenlade ein. Bis dahin wird keine Schicht geöffnet oder abgeschlossen.',
  },
}
