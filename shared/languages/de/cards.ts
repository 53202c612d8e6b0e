import type { Catalogue } from '..'
import { counted } from './format'

export const cardTerminalText: Catalogue['cardTerminalText'] = {
  statuses: {
    connecting: 'Terminal wird gerufen …',
    working: 'Bitte warten …',
    'present-card': 'Bitte Karte vorhalten',
    'key-card': 'Kartendaten am Lesegerät eingeben',
    'watch-pad': 'Eingabe am Terminal',
    'wrong-pin': 'Falsche PIN',
    'asking-bank': 'Bank wird gefragt …',
    'remove-card': 'Bitte Karte entnehmen',
    'card-unreadable': 'Karte nicht lesbar',
    aborting: 'Wird abgebrochen …',
    'finding-out': 'Keine Antwort: Die Kasse fragt nach …',
  },
  problems: {
    declined: { what: 'Die Karte wurde abgelehnt.', next: 'Versuchen Sie sie erneut, oder eine andere.' },
    aborted: { what: 'Der Vorgang wurde abgebrochen.', next: 'Es ist kein Geld geflossen.' },
    busy: {
      what: 'Das Terminal ist beschäftigt.',
      next: 'Beenden Sie dort den Vorgang, und versuchen Sie es erneut.',
    },
    currency: { what: 'Das Terminal nimmt diese Währung nicht.', next: 'Wählen Sie eine andere Zahlart.' },
    'no-bank': {
      what: 'Das Terminal erreicht die Bank nicht.',
      next: 'Prüfen Sie seine Internetverbindung.',
    },
    refused: {
      what: 'Das Terminal lehnt ab.',
      next: 'Lesen Sie seine Anzeige. Vielleicht ist das Kassenpasswort falsch.',
    },
    unreachable: { what: 'Das Terminal ist nicht erreichbar.', next: 'Prüfen Sie Strom, Kabel und Adresse.' },
    silent: {
      what: 'Unter dieser Adresse antwortet nichts.',
      next: 'Starten Sie das Terminal neu, und prüfen Sie die Adresse.',
    },
    'not-a-terminal': { what: 'Dort antwortet kein Kartenterminal.', next: 'Prüfen Sie Adresse und Port.' },
    'not-set-up': {
      what: 'Diese Kasse steuert kein Kartenterminal.',
      next: 'Die Leitung richtet es in den Einstellungen ein.',
    },
    'needs-service': {
      what: 'Das Kartenterminal verlangt eine Initialisierung oder Diagnose.',
      next: 'Starten Sie sie in seinem Menü, oder rufen Sie den Anbieter an.',
    },
    'too-small': {
      what: 'Der Betrag liegt unter dem Mindestbetrag von Stripe.',
      next: 'Wählen Sie eine andere Zahlart.',
    },
    'reader-offline': {
      what: 'Stripe erreicht das Lesegerät nicht.',
      next: 'Prüfen Sie Strom und Internetverbindung.',
    },
    'reader-unknown': {
      what: 'Dieses Lesegerät ist im Stripe-Konto nicht registriert.',
      next: 'Die Leitung kann es in den Einstellungen dieser Kasse neu registrieren.',
    },
    lost: { what: 'Die Verbindung ist abgerissen.', next: 'Laut Terminal ist kein Geld geflossen.' },
  },
  code: code => `(Code ${code})`,
  abort: 'Abbrechen',

  paying: amount => `${amount} am Kartenterminal`,
  payingWhy: 'Der Verkauf schließt von selbst ab.',
  notPaid: amount => `${amount} sind nicht bezahlt`,

  givingBack: (amount, number) => `${amount} für ${number} gehen auf die Karte zurück`,
  owed: (amount, number) => `${amount} für ${number} sind noch nicht auf der Karte`,
  card: lastFour => `Karte mit Endziffern ${lastFour}.`,
  owedWhy: 'Die Karte wurde belastet, und der Auftrag behält das Geld nicht.',
  givenUnknown:
    'Das Terminal hat nicht geantwortet. Lesen Sie seine Anzeige oder den letzten Beleg, bevor Sie es erneut versuchen.',
  more: n => `Weitere offene Erstattungen: ${n}.`,
  giveBack: 'Jetzt erstatten',
  byHand: 'Von Hand erstattet',
  byHandTask: {
    title: sum => `${sum} am Kartenterminal erstatten`,
    why: number => `Auftrag ${number}. Der Betrag bleibt offen, bis Sie ihn hier bestätigen.`,
    fromBefore: number =>
      `Auftrag ${number}, von vor dem Neustart. Prüfen Sie zuerst die Belege des Terminals: Vielleicht ist schon erstattet.`,
    done: 'Ist erstattet',
    later: 'Offen lassen',
  },
  byHandSure: 'Ja, ist erstattet',
  given: (amount, number) => `${amount} für ${number} sind wieder auf der Karte`,
  givenWhy: 'Das Terminal hat es erledigt. Geben Sie dort nichts ein.',
  close: 'Schließen',
  unprinted: 'Ein Beleg des Kartenterminals wurde nicht gedruckt',
  printAgain: 'Drucken',

  reader: {
    which: 'Lesegerät',
    register: 'Neues Lesegerät registrieren',
    simulated: 'Simuliertes Lesegerät',
    code: 'Registrierungscode',
    codeHint: 'Erzeugen Sie in den Einstellungen des Geräts einen Kopplungscode.',
    noCode: 'Geben Sie den Code ein, den das Lesegerät anzeigt.',
    simulatedWhy: 'Dieses Lesegerät ist eine Simulation. Es fließt kein Geld.',
    goodCard: 'Gültige Karte vorhalten',
    declinedCard: 'Abgelehnte Karte vorhalten',
    byPhone: 'Karte am Telefon',
    byHand: 'Anderes Terminal nutzen',
    undecided: amount => `${amount} wurden möglicherweise abgebucht`,
    undecidedWhy:
      'Stripe hat das Ergebnis nicht bestätigt. Die Kasse fragt weiter nach, und die Plätze bleiben belegt. Kassieren Sie nicht erneut.',
    interac: amount => `${amount} können erstattet werden, sobald die Interac-Karte vorliegt`,
    refund: 'Am Lesegerät erstatten',
  },

  settings: {
    hostHint: 'Das Terminal zeigt sie in seinem Netzwerkmenü.',
    password: 'Kassenpasswort',
    passwordHint: 'Sechs Ziffern, vom Anbieter des Terminals.',
    badPassword: 'Geben Sie sechs Ziffern ein.',
    printsAtTill: 'Kartenbelege am Drucker dieser Kasse drucken',
    test: 'Testen',
    ready: deviceId => `Terminal ${deviceId} antwortet und nimmt diese Kasse an.`,
  },

  day: {
    close: 'Kassenschnitt am Kartenterminal',
    sure: 'Den Tag des Terminals abschließen?',
    sureWhy: 'Es übergibt seine Zahlungen der Bank. Danach sind Gutschriften möglich, aber kein Storno mehr.',
    confirm: 'Tag abschließen',
    first: 'Bei der letzten Schicht des Tages zuerst: Dann steht die Summe des Terminals im Z-Bericht.',
    afterZ: 'Der Kassenschnitt kam nach diesem Z-Bericht',
    recorded: (deviceId, n) =>
      n === undefined ? `Terminal ${deviceId}` : `Terminal ${deviceId}, ${counted(n, 'Vorgang', 'Vorgänge')}`,
    beside: (total, till) => `${total}; die Kasse hat ${till}`,
    closed: total => `Der Tag des Terminals ist abgeschlossen: ${total}`,
    closedPlain: 'Der Tag des Terminals ist abgeschlossen. Die Summen stehen auf seinem Beleg.',
    even: 'Diese Kasse hat dieselbe Summe.',
    uneven: total =>
      `Diese Kasse hat ${total}. Suchen Sie nach Beträgen, die am Terminal eingegeben wurden, oder nach einem automatischen Kassenschnitt.`,
    unknown: 'Das Terminal hat nicht geantwortet. Anzeige oder Beleg zeigen, ob der Tag abgeschlossen ist.',
    brand: (brand, count, total) => `${brand === 'other' ? 'Andere Karten' : brand} (${count}): ${total}`,
  },
}
