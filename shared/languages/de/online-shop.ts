import type { Catalogue } from '..'

export const onlineShopText: Catalogue['onlineShopText'] = {
  title: 'Onlineshop',
  intro: 'Ihre Kunden kaufen dieselben Plätze wie an der Kasse und zahlen über Stripe.',
  needsFormat: 'Für den Onlineshop müssen alle Kassen auf dieser Version sein.',
  open: 'Onlineshop öffnen',
  openYourself: url => `Es hat sich kein Browser geöffnet. Der Shop ist unter ${url} erreichbar.`,
  sellOnline: 'Online anbieten',
  status: {
    title: 'Status',
    is: { on: 'An', paused: 'Verkauf pausiert', off: 'Aus', down: 'Läuft nicht' },
    whenOn:
      'Der Shop läuft auf einer Kasse und ist nur offen, solange dieser Computer an ist. Wählen Sie einen, der nachts läuft.',
    servedBy: till => `Der Shop läuft auf ${till}. Er ist nur offen, solange dieser Computer an ist.`,
    tillIsOff: till =>
      `Der Shop ist geschlossen, weil ${till} nicht läuft. Starten Sie diese Kasse oder verlegen Sie den Shop.`,
    switchOn: 'An dieser Kasse einschalten',
    switchOff: 'Ausschalten',
    offQuestion:
      'Kunden sehen dann eine Fehlerseite, auch für ihre Bestellungen oder nach dem Bezahlen. Um nur neue Bestellungen zu stoppen, pausieren Sie den Verkauf.',
    offAnswers: { yes: 'Shop vom Netz nehmen', no: 'Eingeschaltet lassen' },
    pause: 'Verkauf pausieren',
    resume: 'Verkauf fortsetzen',
    move: 'Auf diese Kasse verlegen',
    missing: 'Noch einzurichten',
    needs: {
      stripe: 'Kunden können erst zahlen, wenn die Kasse des Shops den Stripe-Schlüssel hat.',
      email: 'Kunden erhalten noch keine Tickets per E-Mail.',
      legal: 'Ihre AGB oder Ihre Datenschutzerklärung fehlen.',
      address: 'Ohne öffentliche Adresse öffnet sich der Shop nur auf seinem eigenen Computer.',
    },
    setUp: {
      stripe: 'Stripe einrichten',
      email: 'E-Mail einrichten',
      legal: 'AGB und Datenschutz eintragen',
    },
  },
  address: {
    title: 'Öffentliche Adresse',
    address: 'Adresse',
    addressHint: 'Zum Beispiel https://tickets.example.org',
    port: 'Port an der Kasse',
    portHint: 'Ihr Tunnel oder Proxy leitet an diesen Port weiter.',
    pointAt: url => `Richten Sie Tunnel oder Proxy auf ${url}`,
    cloudflare: 'Der Shop wird über Cloudflare veröffentlicht',
    test: 'Adresse testen',
    saveFirst: 'Vor dem Test speichern',
    oneAddress:
      'Alle Besucher scheinen von einer Netzwerkadresse zu kommen und teilen sich deren Grenzen. Der Adresstest zeigt den Grund.',
    problems: {
      'not-an-address': 'Geben Sie eine Adresse wie https://tickets.example.org ein.',
      'not-https': 'Die Adresse muss mit https:// beginnen.',
      'has-password': 'Lassen Sie Benutzername und Passwort weg.',
      'has-path': 'Der Shop braucht einen eigenen Namen wie tickets.example.org, ohne Zusatz dahinter.',
      port: 'Geben Sie eine ganze Zahl bis 65535 ein.',
    },
    findings: {
      fine: 'Die Adresse führt zu diesem Shop.',
      'not-set-up': 'Schalten Sie zuerst den Shop ein.',
      'name-not-found':
        'Dieser Name wurde nicht gefunden. Prüfen Sie die Schreibweise. Ein neuer Name braucht manchmal einige Stunden.',
      certificate:
        'Die Adresse hat kein gültiges Zertifikat, Browser würden warnen. Prüfen Sie Tunnel oder Proxy.',
      'no-answer':
        'Unter dieser Adresse antwortet nichts. Prüfen Sie die Internetverbindung und Tunnel oder Proxy.',
      'shop-not-reached':
        'Tunnel oder Proxy erreichen den Shop nicht. Sie müssen auf dessen Computer laufen und diesen Port verwenden.',
      'other-site': 'Diese Adresse führt zu einer anderen Website. Richten Sie sie auf den Port des Shops.',
      'other-shop': 'Diese Adresse führt zum Shop eines anderen Hauses. Prüfen Sie Adresse und Port.',
      'host-not-passed': 'Der Proxy ersetzt den Host-Header. Er muss ihn unverändert weitergeben.',
      'visitor-not-passed':
        'Der Proxy verbirgt die Adressen der Besucher. Er muss sie in X-Forwarded-For eintragen.',
      'not-cloudflare':
        'Diese Adresse läuft nicht über Cloudflare. Entfernen Sie das Häkchen bei Cloudflare.',
    },
  },
  sales: {
    title: 'Preise und Grenzen',
    sellOnlineHint:
      'Freikarten gibt es nie online. Andere kostenlose Preise brauchen einen Zugangscode, außer bei freiem Eintritt.',
    companion: 'Begleitpreis',
    noCompanion: 'Die üblichen Preise',
    companionHint: 'Gilt nur für den Platz neben einem Rollstuhlplatz.',
    closesHint: 'Vor Beginn, sofern die Vorstellung keine eigene Zeit hat.',
    donation: n => `Spende ${n}`,
    donationHint: 'Wird vor dem Bezahlen angeboten. Bleiben alle vier leer, wird nicht gefragt.',
    share: 'Plätze in unbezahlten Warenkörben, höchstens',
    shareHint:
      'Ab diesem Anteil einer Vorstellung warten Besucher der Reihe nach, damit die Kasse weiter verkaufen kann.',
    problems: {
      share: 'Geben Sie eine ganze Zahl von 1 bis 100 ein.',
      closes: 'Geben Sie ganze Minuten ein, höchstens 10.080 (eine Woche).',
      donation: 'Geben Sie einen Betrag über null ein.',
    },
  },
  codes: {
    title: 'Zugangscodes',
    about:
      'Mit einem Code buchen Mitglieder oder Freunde vor dem Onlinestart oder zu einem Preis, den es sonst nicht online gibt.',
    add: 'Zugangscode anlegen',
    code: 'Code',
    codeHint: 'Großschreibung, Leerzeichen und Bindestriche sind egal.',
    opens: 'Vorab buchen ab',
    opensHint: 'Leer: kein früherer Verkauf',
    priceTypes: 'Freigeschaltete Preise',
    priceTypesHint: 'Wer den Code hat, kann zu diesen Preisen kaufen.',
    productionIds: 'Produktionen',
    productionIdsHint: 'Ohne Häkchen gilt der Code für alle Produktionen, auch für künftige.',
    save: 'Code speichern',
    cancel: 'Abbrechen',
    from: time => `Buchbar ab ${time}`,
    unlocks: prices => `Schaltet ${prices} frei`,
    everywhere: 'Alle Produktionen',
    remove: code => `${code} entfernen`,
    problems: {
      length: 'Verwenden Sie 6 bis 40 Zeichen, ohne Leerzeichen und Bindestriche gezählt.',
      taken: 'Diesen Code gibt es schon. Wählen Sie einen anderen.',
      'too-many': 'Es gibt zu viele Codes. Entfernen Sie zuerst einen alten.',
      'no-effect': 'Geben Sie eine Zeit ein oder wählen Sie einen Preis.',
    },
  },
}
