import type { Catalogue } from '..'

export const trainingText: Catalogue['trainingText'] = {
  name: 'Übung',
  mark: 'ÜBUNG – UNGÜLTIG',
  nothingIsReal: 'Hier wird nichts wirklich verkauft. Nehmen Sie kein Geld an.',
  leave: 'Übung verlassen',
  entry: {
    about:
      'Üben Sie an einer Kopie der nächsten Vorstellungen, mit zehn Aufgaben. Echte Plätze, Nummern, Kassenladen und Karten bleiben unberührt, und kein Bericht zeigt etwas davon. Andere Fenster verkaufen weiter wirklich.',
    start: 'Übung beginnen',
    saleOpen: {
      what: 'In diesem Fenster ist ein Verkauf offen',
      next: 'Schließen Sie ihn zuerst ab, oder leeren Sie den Warenkorb.',
    },
    nothingOnSale: {
      what: 'Zum Üben ist nichts im Verkauf',
      next: 'Bitten Sie die Leitung, eine Vorstellung in den Verkauf zu geben.',
    },
    notStarted: 'Die Übung ließ sich nicht starten',
  },
  over: {
    title: 'Diese Übung ist beendet',
    body: 'Ihre Kopie wurde gelöscht, weil die Kasse neu gestartet wurde oder dieses Fenster über eine Minute getrennt war.',
    sell: 'Wirklich verkaufen',
  },
  backup: {
    name: 'Testkopie',
    mark: 'TESTKOPIE – UNGÜLTIG',
    of: taken => `Sicherung vom ${taken}. Hier wird nichts versendet oder aufbewahrt.`,
    signIn: taken => `Sicherung vom ${taken}. Melden Sie sich mit einem Konto daraus an.`,
    leave: 'Test beenden',
    over: {
      title: 'Dieser Test ist beendet',
      body: 'Die Testkopie wurde gelöscht, weil die Kasse neu gestartet wurde oder dieses Fenster über eine Minute getrennt war.',
      sell: 'Test beenden',
    },
  },
  panel: 'Aufgaben',
  row: (title, isDone) => `${title}: ${isDone ? 'erledigt' : 'offen'}`,
  next: 'Weiter',
  pin: pin => `PIN: ${pin}`,
  pinHint: 'In der Übung gilt diese PIN für jede Freigabe.',
  right: title => `✓ Richtig: ${title}`,
  allDone: '✓ Alle zehn sind richtig. Gut gemacht!',
  exercises: {
    change: {
      title: 'Rückgeld',
      says: '„Ein Ticket, bitte. Ich habe nur einen großen Schein.“',
      hint: '[F1] fügt ein Ticket hinzu. Den Wert des Scheins tippen, dann [Enter].',
    },
    family: {
      title: 'Eine Familie',
      says: '„Zwei Erwachsene und zwei Kinder, bitte.“',
      hint: '[2] [F1], dann [2] und die Taste eines anderen Preises. [Enter] verkauft.',
    },
    wheelchair: {
      title: 'Ein Rollstuhl',
      says: '„Ich komme im Rollstuhl, und meine Freundin begleitet mich.“',
      hint: 'Eine Vorstellung mit Sitzplätzen öffnen. [Alt W] hält den Platz; bietet es eine andere Zone an, nimmt [Enter] sie. [F1] hält den Platz daneben. [Enter] verkauft.',
    },
    declined: {
      title: 'Karte abgelehnt',
      says: '„Eins, mit Karte. … Abgelehnt? Dann zahle ich bar.“',
      hint: '[F1], [F9] für die Karte. [Alt N] lehnt sie ab. [Enter] nimmt stattdessen Bargeld.',
    },
    split: {
      title: 'Bar und Karte',
      says: '„Zwei, bitte. Einen Teil bar, den Rest mit Karte.“',
      hint: '[2] [F1], [F10]. Barbetrag tippen, [Enter]. [F9] für den Rest, [Enter] fragt die Karte, [Enter] genehmigt.',
    },
    reservation: {
      title: 'Eine Reservierung',
      says: '„Legen Sie bitte eins für Müller zurück.“ Später: „Müller, ich hole mein Ticket ab.“',
      hint: '[F1], [Ctrl Enter], der Name, [Enter]. Dann den Namen mit [Ctrl K] suchen und mit [Alt T] kassieren.',
    },
    exchange: {
      title: 'Ein Umtausch',
      says: '„Dieses Ticket habe ich eben gekauft. Kann ich dafür ein anderes haben?“',
      hint: 'Unter Aufträge einen Verkauf öffnen. [Alt X], den neuen Platz wählen, [Enter].',
    },
    refund: {
      title: 'Eine Erstattung',
      says: '„Einer von uns ist krank. Kann ich ein Ticket zurückgeben?“',
      hint: 'Unter Aufträge einen Verkauf mit mehreren Tickets öffnen. [Alt R], die Ziffer eines Tickets, [Enter]. Die PIN tippen, [Enter].',
    },
    gift: {
      title: 'Eine Geschenkkarte',
      says: '„Eine Geschenkkarte für meine Tante, bitte.“',
      hint: 'An der Kasse: [Alt A], [Alt G], den Wert tippen, [Enter]. Ein weiteres [Enter] verkauft.',
    },
    card: {
      title: 'Mit Karte',
      says: '„Ein Ticket, mit Karte, bitte.“',
      hint: '[F1], [F9] für die Karte. [Enter] genehmigt sie.',
    },
    undo: {
      title: 'Ein Versehen',
      says: '„Halt, das war der falsche Tag!“',
      hint: 'Ein Ticket verkaufen, dann den Verkauf mit [Ctrl Z] zurücknehmen.',
    },
    shift: {
      title: 'Die Kassenlade abschließen',
      says: '„Ihre Schicht ist zu Ende. Bitte zählen Sie Ihre Kassenlade.“',
      hint: '[Alt S] öffnet eine Schicht, falls Sie keine haben. Unter Kassenlade Ihre öffnen, mit [Alt C] zählen und abschließen.',
    },
  },
  misses: {
    notOne: 'Der Gast wollte ein einzelnes Ticket.',
    notFour: 'Die Familie braucht vier Tickets in einem Verkauf.',
    samePrice: 'Alle vier zahlten denselben Preis. Kinder haben einen eigenen.',
    notCash: 'Der Gast wollte bar zahlen.',
    notCard: 'Der Gast wollte alles mit Karte zahlen.',
    noChange: 'Das war passend gezahlt. Tippen Sie vor Enter den Wert des Scheins.',
    noWheelchair: 'Keiner dieser Plätze ist ein Rollstuhlplatz.',
    noCompanion: 'Die Begleitung braucht einen Platz im selben Verkauf.',
    notDeclined: 'In diesem Verkauf wurde keine Karte abgelehnt.',
    gaveUp: 'Die Plätze wurden freigegeben, aber der Gast wollte bar zahlen.',
    oneMethod: 'Das wurde nicht teils bar und teils mit Karte bezahlt.',
    notReserved: 'Das war keine Reservierung auf einen Namen.',
    noName: 'Die Reservierung hat keinen Namen, unter dem man sie findet.',
    notCollected: 'Reserviert. Nun kommt der Gast zum Abholen.',
    notExchanged: 'Das war eine Erstattung. Der Gast wollte ein anderes Ticket.',
    notRefunded: 'Das hat den ganzen Verkauf zurückgenommen. Erstatten Sie ein Ticket.',
    allBack: 'Alle Tickets kamen zurück. Die anderen wollen aber kommen.',
    noGift: 'In diesem Verkauf ist keine Geschenkkarte.',
    notUndone: 'Das war eine Erstattung. Ein Versehen wird ganz zurückgenommen.',
  },
}
