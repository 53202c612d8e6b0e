import type { Catalogue } from '..'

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
    hint: 'Der Schlüssel bleibt auf dieser Kasse und wird nie wieder angezeigt. Fügen Sie an jeder Kasse, die Stripe nutzt, einen ein.',
    save: 'Schlüssel prüfen und speichern',
    saved: 'Der Schlüssel hat alle Berechtigungen und wurde gespeichert.',
  },
}
