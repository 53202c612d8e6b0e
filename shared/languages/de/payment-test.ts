import type { Catalogue } from '..'

export const paymentTestText: Catalogue['paymentTestText'] = {
  title: 'Zahlungstest',
  intro:
    'Dieser Test muss bestanden sein, bevor Sie den ersten Live-Schlüssel verbinden. Er dauert etwa zwei Minuten und zahlt nur in einem vorübergehend angelegten Haus und einer Stripe-Sandbox. Es fließt kein echtes Geld.',
  hasPassed: 'Bestanden',
  key: 'Testschlüssel',
  keyHint:
    'Erstellen Sie in einer Sandbox einen eingeschränkten Schlüssel mit den Berechtigungen auf dieser Seite. Er wird nicht gespeichert.',
  needsTestKey: 'Fügen Sie einen Testschlüssel ein. Er beginnt mit rk_test_.',
  start: 'Zahlungstest starten',
  simulate: 'Simulation testen',
  stop: 'Test abbrechen',
  running: 'Der Test läuft …',
  onlySimulation: 'Dieser Durchlauf nutzt nur die Simulation und sagt deshalb nichts über Stripe aus.',
  checks: {
    permissions: 'Der Schlüssel hat alle Berechtigungen',
    reader: 'Ein simuliertes Lesegerät wird registriert',
    sale: 'Eine Karte wird am Lesegerät belastet',
    decline: 'Eine abgelehnte Karte wird nicht belastet',
    abort: 'Eine abgebrochene Zahlung wird nicht abgebucht',
    repeat: 'Eine wiederholte Anfrage ergibt nur eine Zahlung',
    refund: 'Die Zahlung am Lesegerät wird erstattet',
    link: 'Die Zahlung per Link wird eingezogen',
    'released-link': 'Die Zahlung für eine freigegebene Reservierung wird storniert',
    'link-refund': 'Die Zahlung per Link wird erstattet',
    events: 'Stripe meldet die Zahlungen',
    'clean-up': 'Nichts bleibt offen',
  },
  status: { ok: 'In Ordnung', warning: 'Warnung', failed: 'Fehlgeschlagen' },
  difference: (what, expected, found) => `${what}: ${expected} erwartet, ${found} erhalten`,
  pay: 'Öffnen Sie jeden Link innerhalb von zehn Minuten in einem Browser. Zahlen Sie mit der Testkarte 4242 4242 4242 4242, einem Ablaufdatum in der Zukunft und einer beliebigen Prüfnummer.',
  copy: 'Link kopieren',
  copied: 'Kopiert',
  passed: 'Der Zahlungstest ist bestanden.',
  simulationPassed: 'Die Simulation hat den Test bestanden.',
  warned:
    'Die Warnungen zeigen, wo Stripe von der Simulation abweicht. Sie sperren den Live-Schlüssel nicht.',
  failed: 'Der Zahlungstest ist fehlgeschlagen, weil eine Zahlung falsch ausgegangen ist.',
  failedNext:
    'Nehmen Sie keine echten Zahlungen über Stripe an. Bitte melden Sie die fehlgeschlagenen Prüfungen.',
  stopped: 'Der Zahlungstest wurde abgebrochen.',
  'timed-out': 'Die Links wurden nicht rechtzeitig bezahlt. Starten Sie den Test erneut.',
  unfinished: 'Der Zahlungstest konnte nicht abgeschlossen werden.',
}
