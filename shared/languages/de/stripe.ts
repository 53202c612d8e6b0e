import type { Catalogue } from '..'
import { count, counted } from './format'

export const stripeText: Catalogue['stripeText'] = {
  title: 'Stripe',
  experimental: 'Experimentell',
  intro:
    'Mit einem Stripe-Konto können Sie an der Kasse Karten über ein Lesegerät annehmen, Zahlungslinks senden und ohne die Karte erstatten. Die Anbindung wurde nur mit einer Simulation von Stripe getestet. Vergleichen Sie deshalb die ersten Zahlungen mit dem Dashboard von Stripe.',
  simulated: {
    title: 'Zahlungen werden hier simuliert.',
    body: 'Sie brauchen kein Konto, und es fließt kein Geld. Reservieren Sie zum Ausprobieren Tickets und wählen Sie „Zahlungslink senden“. Für eine Stripe-Sandbox fügen Sie unten deren Testschlüssel ein.',
  },
  account: {
    title: 'Konto',
    live: 'Live',
    test: 'Sandbox',
    tills: 'Kassen mit Schlüssel',
    noTill: 'Keine Kasse hat den Schlüssel.',
    running: 'Läuft',
    notRunning: 'Läuft nicht',
    kept: {
      system: 'Das Betriebssystem verschlüsselt den Schlüssel dieser Kasse. Er kommt in keine Sicherung.',
      file: 'Der Schlüssel dieser Kasse liegt unverschlüsselt in einer Datei, die nur der Benutzer dieses Computers lesen kann. Er kommt in keine Sicherung.',
      nowhere: 'Diese Kasse hat den Schlüssel nicht. Fügen Sie ihn unten ein, um Stripe hier zu nutzen.',
    },
    disconnect: 'Stripe trennen',
    question: 'Dieses Konto trennen? Alle Kassen löschen dann ihren Schlüssel.',
    yes: 'Trennen',
    no: 'Verbunden bleiben',
  },
  key: {
    title: 'Schlüssel für diese Kasse',
    replace: 'Neuer Schlüssel für diese Kasse',
    create:
      'Öffnen Sie im Dashboard von Stripe „API-Schlüssel“ und erstellen Sie einen eingeschränkten Schlüssel mit diesen Berechtigungen:',
    createTest:
      'Öffnen Sie in Ihrer Stripe-Sandbox „API-Schlüssel“ und erstellen Sie einen eingeschränkten Schlüssel mit diesen Berechtigungen:',
    label: 'Eingeschränkter Schlüssel',
    hint: 'Der Schlüssel bleibt auf dieser Kasse und wird nie wieder angezeigt. Jede Kasse, die Stripe nutzt, braucht einen Schlüssel.',
    save: 'Schlüssel prüfen und speichern',
    saved: 'Der Schlüssel hat alle Berechtigungen und wurde gespeichert.',
  },
  link: {
    title: 'Zahlungslink',
    send: 'Zahlungslink senden',
    again: 'Link erneut senden',
    open: (amount, when) => `Zahlungslink über ${amount} · erstellt ${when}`,
    ended:
      'Der Zahlungslink gilt nicht mehr, weil der Auftrag geändert wurde oder abgelaufen ist. Senden Sie einen neuen.',
    copy: 'Zahlungslink kopieren',
    copied: 'Link kopiert',
    simulation: 'Simulation',
    openPage: 'Zahlungsseite öffnen',
    noServer: 'Es ist kein Mailserver eingerichtet. Die E-Mail wartet deshalb im Postausgang.',
    paying: 'Der Auftrag wird gerade online bezahlt.',
    payingNext:
      'Der Verkauf wird automatisch abgeschlossen, sobald Stripe die Zahlung bestätigt. Kassieren Sie nicht noch einmal.',
    settle:
      'Diese Online-Zahlung klärt sich normalerweise von selbst. Andernfalls kann die Leitung im Dashboard von Stripe nachsehen und das Ergebnis hier eintragen.',
  },
  manyLinks: {
    title: 'Zahlungslinks',
    linked: (linked, all) => `Unbezahlte Aufträge mit Zahlungslink: ${count(linked)} von ${count(all)}.`,
    send: 'Zahlungslinks senden',
    question: orders =>
      `Zahlungslink für ${counted(orders, 'unbezahlten Auftrag', 'unbezahlte Aufträge')} senden?`,
    answers: { yes: 'Links senden', no: 'Abbrechen' },
    sent: (sent, all) => `Gesendete Links: ${count(sent)} von ${count(all)}.`,
    stay: 'Lassen Sie diese Seite bis zum Ende geöffnet.',
    failed: 'Diese Personen haben keinen Link erhalten',
  },
  alerts: {
    kinds: {
      disputed: {
        what: amount => `Eine Kartenzahlung über ${amount} wurde angefochten.`,
        next: 'Akzeptieren Sie die Anfechtung im Dashboard von Stripe oder reichen Sie dort Nachweise ein. Die Zahlung lässt sich hier nicht erstatten, und die Tickets bleiben gültig.',
      },
      refunded: {
        what: amount => `${amount} wurden im Dashboard von Stripe erstattet.`,
        next: 'Die Tickets gelten noch. Um sie zu entwerten, erstatten Sie sie im Auftrag auf die Karte. Dabei fließt kein weiteres Geld.',
      },
      'refund-failed': {
        what: amount => `Eine Kartenerstattung über ${amount} ist fehlgeschlagen.`,
        next: 'Die Erstattung ist wieder offen. Nehmen Sie Kontakt auf und zahlen Sie auf andere Weise aus.',
      },
      'no-order': {
        what: amount => `Eine Kartenzahlung über ${amount} steht in keinem Auftrag.`,
        next: 'Suchen Sie die Zahlung im Dashboard von Stripe und erstatten Sie sie dort, sofern dafür keine Tickets ausgegeben wurden.',
      },
      'not-received': {
        what: amount => `Eine Kartenzahlung über ${amount} ist nie eingegangen.`,
        next: 'Die Zahlung steht im Auftrag, aber Stripe hat sie abgebrochen. Nehmen Sie Kontakt auf und korrigieren Sie dann die Zahlung oder stornieren Sie die Tickets.',
      },
    },
    view: 'Warnungen anzeigen',
    more: alerts => `${counted(alerts, 'weitere Warnung', 'weitere Warnungen')} von Stripe`,
    respondBy: when => `Antworten Sie bis ${when}.`,
    scanned: tickets => `Am Einlass gescannte Tickets: ${count(tickets)}. Die Zeiten stehen im Auftrag.`,
    notScanned: 'Keines der Tickets wurde am Einlass gescannt.',
    payment: id => `Stripe-Zahlung ${id}`,
    reason: code => `Grund: ${code}`,
    openOrder: 'Auftrag öffnen',
    dismiss: 'Warnung ausblenden',
  },
  troubles: {
    noKey: {
      what: 'Keine laufende Kasse hat den Stripe-Schlüssel.',
      next: 'Starten Sie eine Kasse, die ihn hat, oder fügen Sie ihn unter Verwaltung → Stripe ein.',
    },
    delayed: 'Online-Zahlungen und Erstattungen verzögern sich.',
    unfunded: refunds =>
      `${counted(refunds, 'Erstattung wartet', 'Erstattungen warten')} bei Stripe auf Guthaben.`,
    unfundedNext: 'Laden Sie Ihr Guthaben im Dashboard von Stripe auf. Stripe zahlt dann automatisch aus.',
  },
}
