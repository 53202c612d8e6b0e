import type { Catalogue } from '..'
import { bytes, count, counted } from './format'

const rows = (n: number) => counted(n, 'Zeile', 'Zeilen')
const shows = (n: number) => counted(n, 'Vorstellung', 'Vorstellungen')
const asList = 'Speichern Sie die Liste als CSV, XLSX oder ODS.'

export const importsText: Catalogue['importsText'] = {
  title: 'Import und Export',
  intro: 'Übernehmen Sie Ihre Listen aus einem anderen System. Zuerst sehen Sie eine Probe.',
  usualType: 'Veranstaltung',
  soldBefore: 'Vorher verkauft',
  nobody: 'ohne Namen',
  kinds: {
    customers: 'Kunden',
    events: 'Vorstellungen',
    tickets: 'Verkaufte Tickets',
    'gift-cards': 'Geschenkkarten',
    vouchers: 'Gutscheine',
  },
  invitation: 'Legen Sie eine Datei hier ab, oder fügen Sie Zellen einer Tabelle ein',
  forms:
    'Kunden, Vorstellungen, verkaufte Tickets, Geschenkkarten oder Gutscheine, als CSV, XLSX oder ODS. Ein Spielplan darf eine Kalenderdatei sein.',
  choose: 'Datei wählen',
  example: 'Ein Beispiel probieren',
  pasted: 'Eingefügte Zellen',
  unreadable: {
    empty: () => 'Die Datei ist leer.',
    'too-large': most => `Die Datei ist größer als ${bytes(most)}. Teilen Sie sie.`,
    'unpacks-too-large': most => `Entpackt hat die Datei mehr als ${bytes(most)}. Speichern Sie sie als CSV.`,
    'too-many-seats': () => 'Die Datei hat mehr als 120.000 Zeilen oder 3 Millionen Zellen. Teilen Sie sie.',
    archive: () =>
      'Das ist ein Archiv mit mehreren Dateien. Entpacken Sie es, und importieren Sie jede Datei.',
    'old-workbook': () => `Das ist eine alte oder geschützte Office-Datei. ${asList}`,
    broken: () => 'Die Datei ist beschädigt oder unvollständig. Speichern oder laden Sie sie noch einmal.',
    'open-quote': line =>
      `Ein Anführungszeichen in Zeile ${count(line)} wird nie geschlossen. Vielleicht ist die Datei abgeschnitten.`,
  },
  noList: `Das ist keine Liste. ${asList}`,
  unknown: 'Die Überschriften sagen nicht, was das für eine Liste ist. Wählen Sie es.',
  shop: {
    title: 'Daten von TickETCD',
    tooLarge:
      'Das sind Daten von TickETCD, und für diese Seite sind sie zu groß. Ein Admin übernimmt sie mit dem Befehl „ticketcd-box-office import DATEI“.',
    unreadable: 'Die Datei ist abgeschnitten oder stammt nicht von TickETCD. Speichern Sie sie noch einmal.',
    known: 'Das Haus hat schon alles davon.',
    has: (users, events, purchases) =>
      `${counted(users, 'Kunde', 'Kunden')}, ${counted(events, 'Veranstaltung', 'Veranstaltungen')}, ${counted(purchases, 'Kauf', 'Käufe')}`,
    unclear: n => `Zeilen, die nicht stimmen: ${count(n)}`,
    why: {
      unreadable: 'Sie ist nicht lesbar und wird ausgelassen.',
      'unknown-key': 'TickETCD hat keinen solchen Eintrag. Er wird ausgelassen.',
      twice: 'Sie kommt weiter unten noch einmal, und diese gilt.',
      address:
        'Die E-Mail-Adresse ist falsch oder gehört jemand anderem. Die Person wird ohne sie übernommen.',
      'unknown-user': 'Ihr Benutzer fehlt in der Datei. Sie wird ausgelassen.',
      'unknown-event': 'Ihre Veranstaltung fehlt in der Datei. Sie wird ausgelassen.',
      'unknown-type': 'Ihre Ticketart fehlt in der Datei. Sie wird ausgelassen.',
      oversold: 'Es wurden mehr Tickets gekauft, als es gibt. Dieser Kauf wird ausgelassen.',
      count: 'Die Zahl der freien Tickets passt nicht zu den Käufen.',
      'known-event': 'Das Haus hat diese Veranstaltung schon. Ihre neuen Käufe werden ausgelassen.',
    },
    begin: 'Importieren',
    done: 'Importiert. Alle wurden als Kunden übernommen. Löschen Sie die Datei, wenn sie Passwörter enthält.',
    takenBack: 'Zurückgenommen.',
    builtOn:
      'Nichts wurde zurückgenommen, weil Veranstaltungen, Aufträge oder Kunden daraus inzwischen benutzt oder geändert wurden.',
  },
  plan: {
    is: 'Das ist ein Saalplan.',
    chooseHall: 'Seinen Saal wählen',
    waits: file => `Öffnen Sie den Saal für „${file}“, oder legen Sie einen neuen an. Dann folgt die Probe.`,
  },
  listOf: 'Die Liste enthält',
  writtenBy: system => `Geschrieben von ${system}`,
  notChosen: 'Auswählen…',
  columns: 'Spalten',
  column: n => `Spalte ${count(n)}`,
  notRead: 'Nicht gelesen',
  missing: fields => `Wählen Sie die Spalte für: ${fields}.`,
  fields: {
    oldId: 'Nummer im alten System',
    name: 'Name',
    firstName: 'Vorname',
    middleName: 'Zweiter Vorname',
    lastName: 'Nachname',
    company: 'Firma',
    email: 'E-Mail',
    phone: 'Telefon',
    address: 'Straße oder Anschrift',
    postalCode: 'Postleitzahl',
    city: 'Ort',
    country: 'Land',
    language: 'Sprache',
    accessNeeds: 'Barrierefreiheit',
    notes: 'Notizen',
    newsletter: 'Neuigkeiten per E-Mail: ja oder nein',
    newsletterAt: 'Neuigkeiten per E-Mail: wann',
    newsletterSource: 'Neuigkeiten per E-Mail: Quelle',
    leftAt: 'Abgemeldet am',
    post: 'Briefe: ja oder nein',
    postAt: 'Briefe: wann',
    postSource: 'Briefe: Quelle',
    telephone: 'Anrufe: ja oder nein',
    telephoneAt: 'Anrufe: wann',
    telephoneSource: 'Anrufe: Quelle',
    presenters: 'Veranstalter: ja oder nein',
    presentersAt: 'Veranstalter: wann',
    presentersSource: 'Veranstalter: Quelle',
    production: 'Produktion',
    start: 'Datum',
    time: 'Uhrzeit',
    end: 'Ende',
    doors: 'Einlass',
    location: 'Spielort',
    type: 'Art',
    presenter: 'Veranstalter',
    description: 'Beschreibung',
    capacity: 'Stehplätze',
    price: 'Preis',
    currency: 'Währung',
    status: 'Zustand',
    order: 'Auftragsnummer',
    barcode: 'Strichcode',
    event: 'Vorstellung',
    eventId: 'Nummer der Vorstellung',
    area: 'Bereich',
    row: 'Reihe',
    seat: 'Platz',
    seatId: 'Platzkennung',
    priceName: 'Preisart',
    quantity: 'Zahl der Tickets',
    total: 'Summe der Zeile',
    refunded: 'Erstatteter Betrag',
    paidSum: 'Bezahlter Betrag',
    outstanding: 'Noch zu zahlen',
    spent: 'Eingelöst: Betrag, Ja oder Datum',
    isActive: 'Aktiv: ja oder nein',
    onlyFor: 'Nur für',
    isOptedOut: 'Nicht kontaktieren',
    noEmail: 'Keine E-Mails',
    noPost: 'Keine Post',
    noCalls: 'Keine Anrufe',
    isSingleUse: 'Nur einmal: ja oder nein',
    isPaid: 'Bezahlt: ja oder nein',
    isCancelled: 'Storniert: ja oder nein',
    soldAt: 'Verkauft am',
    season: 'Abo',
    code: 'Code',
    balance: 'Guthaben',
    value: 'Wert, wenn das Guthaben fehlt',
    until: 'Gültig bis',
    isTest: 'Testkarte',
    discount: 'Rabatt',
    percent: 'Rabatt in Prozent',
    setPrice: 'Festpreis',
    mode: 'Art des Rabatts',
    maxUses: 'Erlaubte Einlösungen',
    uses: 'Schon eingelöst',
    from: 'Gültig ab',
  },
  trial: 'Probe',
  read: n => `${rows(n)} gelesen`,
  fates: {
    new: 'Neu',
    namesake: 'Neu, neben jemandem gleichen Namens',
    changed: 'Geändert oder ergänzt',
    replaces: 'Diese bleiben, und ihre Aufträge verlieren die Tickets, die in dieser Datei fehlen',
    same: 'Schon vorhanden',
    kept: 'Hier anders, und so belassen',
    'unpaid-here': 'In der Datei bezahlt, aber ihre Reservierung wurde hier geändert: Prüfen Sie die Zahlung',
    'came-in': 'In der Datei storniert, aber der Gast war schon da: Sie bleiben verkauft',
    'beyond-quota': 'Neu, aber nicht im Kontingent der Agentur: Sie belegen Plätze des Hauses',
    void: 'Storniert oder vorbei, und nicht hier',
    refused: 'Hier ohne Platz',
  },
  worth: sums => `Im Wert von ${sums}`,
  asRead: 'Die ersten Zeilen, wie sie verstanden wurden',
  questions: {
    'date-order': {
      ask: () => 'Diese Daten können zwei Tage meinen. Was steht vorn?',
      answers: {
        'day-first': 'Der Tag: 04/05 ist der 4. Mai',
        'month-first': 'Der Monat: 04/05 ist der 5. April',
      },
    },
    sums: {
      ask: () => 'Eine Summe der Datei weicht von ihren Zeilen ab. Vielleicht fehlen Zeilen.',
      answers: { rows: 'Die Zeilen gelten' },
    },
    sheets: {
      ask: () => 'Nur ein Blatt wird gelesen. Importieren Sie diese einzeln:',
      answers: { ignore: 'Nicht gelesen' },
    },
    'unread-columns': {
      ask: n => `${counted(n, 'Spalte', 'Spalten')} ohne Feld:`,
      answers: { ignore: 'Nicht gelesen' },
    },
    'telling-columns': {
      ask: () =>
        'Diese Spalten sagen vielleicht, dass eine Zeile nicht mehr gilt. Wählen Sie dann links ihr Feld.',
      answers: { none: 'Nicht gelesen: Jede Zeile wird als gültig übernommen' },
    },
    unticked: {
      ask: n => `Ohne Eintrag unter „Bezahlt“: ${rows(n)}. Was sind sie?`,
      answers: { unpaid: 'Reserviert, nicht bezahlt', paid: 'Bezahlt' },
    },
    'part-paid': {
      ask: n => `Weniger bezahlt als der Preis: ${rows(n)}. Was sind sie?`,
      answers: {
        unpaid: 'Reservierungen: Tragen Sie ihre Anzahlungen danach hier ein',
        paid: 'Ganz bezahlt',
      },
    },
    'other-day': {
      ask: n => `Vorstellungen dieser Produktionen an einem Tag, der in der Datei fehlt: ${count(n)}.`,
      answers: { further: 'Das sind weitere Vorstellungen', moved: 'Der Tag hat sich geändert' },
    },
    twice: {
      ask: n => `Mehrmals in der Datei: ${count(n)}.`,
      answers: { once: 'Sie werden einmal übernommen' },
    },
    'shared-address': {
      ask: n => `Mit der E-Mail-Adresse einer früheren Zeile: ${count(n)}.`,
      answers: { first: 'Die erste behält sie; bei den anderen steht sie in den Notizen' },
    },
    'odd-details': {
      ask: n => `Mit weiterer oder unbrauchbarer Adresse, Nummer oder Sprache: ${count(n)}.`,
      answers: { notes: 'Sie kommt in die Notizen' },
    },
    subscribed: {
      ask: n =>
        `Das sieht nach einem Verteiler mit ${counted(n, 'Adresse', 'Adressen')} aus. Haben alle Neuigkeiten per E-Mail zugestimmt?`,
      answers: { yes: 'Ja', unknown: 'Keine Antwort eintragen' },
    },
    'lost-zeros': {
      ask: n =>
        `Kürzer als die anderen: ${counted(n, 'Code', 'Codes')}. Hat eine Tabelle führende Nullen entfernt?`,
      answers: { keep: 'Nein, sie sind so gedruckt', pad: 'Ja, die Nullen ergänzen' },
    },
    ended: {
      ask: n => `Abgelaufen: ${count(n)}.`,
      answers: { 'leave-out': 'Weglassen', bring: 'Übernehmen, ohne Ablauf' },
    },
    unusable: {
      ask: n => `Aufgebraucht, oder nur ein Test: ${count(n)}.`,
      answers: { 'leave-out': 'Weggelassen. Was eine frühere Datei gebracht hat, endet auch hier' },
    },
    'plain-discount': {
      ask: () => 'Diese Rabatte sind bloße Zahlen. Was bedeuten sie?',
      answers: { amount: 'Einen Betrag', percent: 'Prozent' },
    },
    past: {
      ask: n => `Schon vorbei: ${shows(n)}.`,
      answers: { bring: 'Für die Berichte übernehmen', 'leave-out': 'Weglassen' },
    },
    'on-sale': {
      ask: n => `Mit Plätzen und Preis: ${shows(n)}. In den Verkauf geben?`,
      answers: { yes: 'Ja, sofort', draft: 'Nein, als Entwürfe' },
    },
    drafts: {
      ask: n => `Entwürfe, oder ohne Preis oder Plätze: ${shows(n)}.`,
      answers: { draft: 'Sie sind Entwürfe; ergänzen Sie sie unter Veranstaltungen' },
    },
    status: {
      ask: (n, about) => `Was bedeutet „${about}“, in ${rows(n)}?`,
      answers: { paid: 'Bezahlt', unpaid: 'Reserviert, nicht bezahlt', cancelled: 'Storniert' },
    },
    'code-status': {
      ask: (n, about) => `Was bedeutet „${about}“, in ${rows(n)}?`,
      answers: { valid: 'Sie sind gültig', cancelled: 'Sie sind gesperrt' },
    },
    withdrawn: {
      ask: n => `Abgesagt oder gesperrt: ${count(n)}.`,
      answers: {
        withdraw:
          'Sie werden nicht übernommen. Was eine frühere Datei gebracht hat, wird zurückgezogen, wenn es hier nicht benutzt oder geändert wurde',
      },
    },
    'early-time': {
      ask: () => 'Sind diese Zeiten abends oder früh am Morgen?',
      answers: { pm: 'Nachmittags oder abends: 7.30 ist 19:30', am: 'Morgens: 7.30 ist 07:30' },
    },
    'other-time': {
      ask: n => `Das Haus hat ${shows(n)} am selben Tag, zu einer Zeit, die der Datei fehlt.`,
      answers: { moved: 'Die Zeit hat sich geändert', further: 'Es sind weitere Vorstellungen' },
    },
    'later-file': {
      ask: () =>
        'Eine frühere Datei hat Tickets gebracht. Was gilt, wenn einer ihrer Aufträge jetzt andere hat?',
      answers: {
        whole: 'Diese Datei: Was ihr fehlt, ist storniert',
        adds: 'Diese Datei fügt nur Tickets hinzu',
      },
    },
    cancelled: {
      ask: n => `Storniert, erstattet oder nie abgeholt: ${rows(n)}.`,
      answers: { 'no-seat': 'Sie belegen keinen Platz, außer ihr Auftrag wurde hier geändert' },
    },
    unpaid: {
      ask: n => `Nicht bezahlt: ${rows(n)}.`,
      answers: { reservations: 'Sie werden bis zum Beginn reserviert' },
    },
    'no-price': {
      ask: n => `Ohne Preis: ${rows(n)}.`,
      answers: { free: 'Sie kosten nichts, und es wird nichts erstattet' },
    },
    undated: {
      ask: n => `Ohne Verkaufsdatum: ${rows(n)}.`,
      answers: { 'day-before': 'In Berichten gelten sie als gestern verkauft' },
    },
    history: {
      ask: n => `Für vergangene Vorstellungen, die das Haus nicht hat: ${rows(n)}.`,
      answers: { make: 'Die Vorstellungen für die Berichte anlegen', 'leave-out': 'Weglassen' },
    },
    'new-performances': {
      ask: n => `Für kommende Vorstellungen, die das Haus nicht hat: ${rows(n)}.`,
      answers: { none: 'Nicht übernehmen', make: 'Die Vorstellungen als Entwürfe anlegen' },
    },
    'no-plan': {
      ask: n => `Mit Sitzplatz, für eine Vorstellung ohne Saalplan: ${rows(n)}.`,
      answers: { standing: 'Sie erhalten Stehplätze' },
    },
    final: {
      ask: () => 'Ist das die letzte Liste der Vorverkaufsstelle?',
      answers: { no: 'Nein, es kann mehr kommen', yes: 'Ja, sie verkauft nichts mehr' },
    },
    unsold: {
      ask: n => `Ohne Strichcode, Auftrag und Käufer: ${rows(n)}.`,
      answers: { 'leave-out': 'Sie sind nicht verkauft', sold: 'Sie sind verkauft' },
    },
    seller: { ask: () => 'Wer hat diese Tickets verkauft?', answers: { before: 'Wir, im früheren System' } },
    performance: {
      ask: (n, about) => `Welche Vorstellung ist ${about ? `„${about}“` : 'gemeint'}, in ${rows(n)}?`,
      answers: { none: 'Nicht gewählt: nicht übernehmen', make: 'Eine neue' },
    },
    area: {
      ask: (n, about) => `Welcher Bereich ist „${about}“, in ${rows(n)}?`,
      answers: { any: 'Der, der einen solchen Platz hat' },
    },
    row: {
      ask: (n, about) =>
        `Nicht im Plan gefunden: ${counted(n, 'Platz', 'Plätze')}${about ? ` in „${about}“` : ''}. Welche Reihe ist es?`,
      answers: { none: 'Nicht gewählt: nicht übernehmen', free: 'Beliebige freie Plätze geben' },
    },
    'no-seat': {
      ask: (n, about) => `Ohne Platz: ${rows(n)}${about ? ` mit „${about}“` : ''}. Wohin gehören sie?`,
      answers: { note: 'Es sind keine Tickets: im Auftrag notieren', free: 'Auf beliebige freie Plätze' },
    },
    hall: {
      ask: (n, about) => `Welcher Plan gilt für ${shows(n)}${about ? ` in „${about}“` : ''}?`,
      answers: { none: 'Kein Plan' },
    },
  },
  notAnswered: 'Bitte antworten',
  rejectedTitle: n => `Nicht zu übernehmen: ${rows(n)}`,
  rejected: {
    cut: () => 'Die Datei bricht in dieser Zeile ab. Speichern oder laden Sie sie noch einmal.',
    'more-cells': value => `Sie hat mehr Zellen, als es Überschriften gibt, etwa „${value}“.`,
    'no-name': () => 'Sie hat keinen Namen.',
    'no-code': () => 'Sie hat keinen Code.',
    'no-time': value => `„${value}“ hat keine Uhrzeit oder mehr als eine.`,
    date: value => (value ? `„${value}“ ist kein vollständiges Datum.` : 'Sie hat kein Datum.'),
    'time-order': value => `„${value}“ liegt auf der falschen Seite des Beginns.`,
    'no-balance': () =>
      'Das Guthaben ist leer. Tragen Sie ein, was auf der Karte übrig ist, auch wenn das 0 ist.',
    'only-for': value =>
      `Er ist durch „${value}“ eingeschränkt, was ein Import nicht übernehmen kann. Legen Sie ihn von Hand an.`,
    sum: value =>
      value ? `„${value}“ ist kein Betrag in dieser Währung, oder ist zweideutig.` : 'Sie hat keinen Betrag.',
    number: value => `„${value}“ ist keine ganze Zahl.`,
    'yes-no': value => `„${value}“ ist weder ja noch nein.`,
    spoiled: value =>
      `Eine Tabelle hat den Code „${value}“ verdorben. Exportieren Sie die Datei neu, und öffnen Sie sie nicht.`,
    'other-values': value => `Eine frühere Zeile hat den Code „${value}“ mit anderen Werten.`,
    'no-performance': value =>
      value ? `Das Haus hat keine Vorstellung „${value}“.` : 'Sie nennt keine Vorstellung.',
    'which-date': value => `„${value}“ hat mehrere Termine, und keine Spalte sagt, welchen.`,
    'no-seat': value => `Der Plan hat keinen Platz „${value}“, oder mehrere.`,
    counts: value =>
      `Ihre Plätze oder Strichcodes passen nicht zu ${value} Tickets. Jedes braucht eigene, und eine Zeile fasst bis zu 2.000.`,
    'seat-taken': (seat, buyer, other) => `${seat}: bestimmt für ${buyer}, aber belegt von ${other}.`,
    'code-taken': (code, buyer, other) =>
      `Der Strichcode „${code}“ von ${buyer} steht auch auf einem Ticket von ${other}.`,
    full: (place, buyer) => `${place}: Für ${buyer} ist kein Platz frei.`,
    'no-places': place =>
      `${place}: Diesen Platz hat die Vorstellung nicht. Geben Sie ihr zuerst einen Plan oder Stehplätze.`,
    'called-off': place => `${place}: Die Vorstellung ist abgesagt.`,
    currency: place => `${place}: Die Vorstellung wird in einer anderen Währung verkauft.`,
    unfit: value => `„${value}“ ist zu lang, oder hier nicht erlaubt.`,
  },
  atLine: (line, why) => `Zeile ${count(line)}: ${why}`,
  more: n => `Und ${count(n)} weitere.`,
  without: 'Die anderen trotzdem importieren',
  cancel: 'Abbrechen',
  begin: n => (n > 0 ? `${rows(n)} importieren` : 'Nichts zu importieren'),
  progress: (done, of) => `${count(done)} von ${rows(of)}`,
  stop: 'Anhalten',
  stopped: 'Angehalten. Importieren Sie dieselbe Datei noch einmal, um fortzufahren.',
  done: n => `Importiert: ${rows(n)}.`,
  onPlan: 'Klicken Sie im Plan auf die Reihe.',
  proof: {
    title: 'Alte und neue Summen',
    headings: [
      'Vorstellung',
      'Tickets alt',
      'Summe alt',
      'Tickets neu',
      'Summe neu',
      'Tickets, Differenz',
      'Differenz',
    ],
    agrees: 'Das Haus hat jedes gültige Ticket der Datei.',
    differs: 'Dem Haus fehlen Tickets der Datei, oder es hat sie seither geändert.',
    save: 'Als CSV speichern',
    fileName: 'Abgleich',
  },
  agencies: {
    title: 'Vorverkaufsstellen',
    about:
      'Ein Kontingent ist eine Sperre auf den Namen der Vorverkaufsstelle. Legen Sie jede ihrer Listen oben ab.',
    owes: sums => `schuldet ${sums}`,
    handOut: 'Kontingent exportieren',
    state: (held, sold, sum) => `${count(held)} gesperrt · ${count(sold)} verkauft für ${sum}`,
    isFinal: 'Die letzte Liste ist da',
    takeBack: 'Kontingent zurücknehmen',
    ask: (n, agency) =>
      `${counted(n, 'Platz', 'Plätze')} in den Verkauf geben? Beenden Sie zuerst den Verkauf bei ${agency}, und lesen Sie die neueste Liste ein.`,
  },
  earlier: {
    title: 'Bisherige Importe',
    none: 'Es wurde noch nichts importiert.',
    rows: (made, changed) => `${count(made)} neu, ${count(changed)} geändert`,
    states: { begun: 'Angehalten', done: 'Fertig', 'taken-back': 'Zurückgenommen', other: 'Unbekannt' },
    takeBack: 'Zurücknehmen',
    ask: file => `Alles zurücknehmen, was „${file}“ gebracht hat? Was seither benutzt wurde, bleibt.`,
    answers: { yes: 'Zurücknehmen', no: 'Behalten' },
    takenBack: (n, areTickets) =>
      `Zurückgenommen: ${areTickets ? counted(n, 'Ticket', 'Tickets') : rows(n)}.`,
    stay: 'Diese wurden seither benutzt oder geändert, und bleiben:',
  },
  out: {
    title: 'Exportieren',
    about: 'Jede Datei hat die Form, die der Import liest.',
    everything: 'Alles exportieren',
    fileName: 'export',
  },
}
