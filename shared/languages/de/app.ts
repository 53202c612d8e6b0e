import type { Catalogue } from '..'
import { count, decimal, duration, isOne } from './format'

const off = (aheadMs: number) => `${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'nach' : 'vor'}`

export const appText: Catalogue['appText'] = {
  help: 'Hilfe',
  newerVersion: version => `Version ${version} ist verfügbar`,
  screens: {
    organiser: 'Meine Veranstaltungen',
    counter: 'Verkauf',
    seasons: 'Abonnement',
    tonight: 'Heute',
    orders: 'Aufträge',
    customers: 'Kunden',
    drawer: 'Kassenlade',
    reports: 'Berichte',
    manage: 'Verwaltung',
    cluster: 'Cluster',
    admin: 'Admin',
  },
  navigation: 'Bereiche',
  search: 'Suchen…',
  keySheet: {
    title: 'Tasten',
    close: 'Liste der Tasten schließen',
    or: 'oder',
    map: 'Im Saalplan nimmt Umschalt mit Klick alle Plätze ab dem letzten; Umschalt mit Ziehen nimmt ein Rechteck.',
    scanner: 'Ein Scanner braucht keine Taste: Ein gescannter Code öffnet überall seinen Auftrag.',
    help: 'Das Handbuch steht unter „Hilfe“, im Menü mit Ihrem Namen.',
  },
  scans: {
    severalOrders: code =>
      `Mehrere Aufträge haben ${code} als Nummer oder Strichcode. Drücken Sie Strg+K und tippen Sie sie ein, um einen zu wählen.`,
    opensNothing: code =>
      `Der Code ${code} ist hier unbekannt. Scannen Sie ein Ticket, einen Beleg oder eine Geschenkkarte dieses Hauses, oder suchen Sie den Auftrag mit Strg+K.`,
    noCard: code => `Keine Geschenkkarte und kein Gutschein hier hat den Code ${code}.`,
    part: 'Der Code ist hier unbekannt, oder nur ein Teil kam an. Scannen Sie ihn noch einmal.',
    several: 'Mehrere Codes kamen auf einmal an. Decken Sie die anderen ab, und scannen Sie einen.',
    product: code =>
      `${code} sieht aus wie der Strichcode einer Ware, und ist hier unbekannt. Ist es ein Ticket, suchen Sie den Auftrag mit Strg+K.`,
    gift: sum =>
      `Auf dieser Geschenkkarte sind noch ${sum}. Zum Bezahlen scannen Sie sie während des Verkaufs.`,
    voucher: code => `${code} ist ein Gutschein. Zum Einlösen scannen Sie ihn während des Verkaufs.`,
    test: 'Das ist das Testticket. Der Scanner funktioniert.',
    failed: (code, what) => `Der Code ${code} ließ sich nicht nachschlagen. ${what}`,
    tookLong: 'Die Seite hat zu lange gebraucht.',
    keysForgotten: 'Die Tasten seitdem blieben ohne Wirkung.',
    dismiss: 'Schließen',
  },
  skipToScreen: 'Zum Inhalt springen',
  terminal: 'Diese Kasse',
  phase: {
    starting: 'Startet',
    'kept-out': 'Ausgesperrt',
    selling: 'Verkaufsbereit',
    electing: 'Einen Moment',
    'no-quorum': 'Gestoppt',
    full: 'Voll',
    corrupt: 'Gestoppt',
    refused: 'Nicht erlaubt',
    'disk-full': 'Laufwerk voll',
    'disk-failed': 'Laufwerk gestört',
    recovering: 'Stellt wieder her',
    stale: 'Holt auf',
  },
  chip: {
    computers: (answering, all) => `${answering} von ${all} Computern`,
    disconnected: 'Nicht verbunden',
    issues: howMany => (howMany === 1 ? '1 Problem' : `${howMany} Probleme`),
    tell: 'Admin rufen',
    label: 'Ob dieses Haus verkaufen kann',
  },
  well: {
    title: 'Diese Kasse',
    well: 'Alles funktioniert.',
    warned: 'Sie können weiter verkaufen. Ein Admin sollte etwas prüfen: Sagen Sie bei Gelegenheit Bescheid.',
    stopped: 'Sie kann gerade nicht verkaufen. Die Zeile oben nennt den Grund; es geht von selbst weiter.',
  },
  nodes: {
    title: 'Knoten des Clusters',
    computers: 'Computer mit den Daten',
    leader: 'Leitknoten',
    answers: 'antwortet',
    silent: 'antwortet nicht',
    confirmation: 'Bestätigung beim Speichern',
    milliseconds: ms => `${decimal(Math.max(ms, 0.1), ms < 1 ? 1 : 0)} ms`,
    confirmationNone: 'noch nicht gemessen',
    revision: 'Revision',
    synced: 'Zuletzt aktualisiert',
    warnings: 'Ein Admin sollte prüfen',
    none: 'Noch keine Knoten bekannt.',
  },
  clocks: {
    wrong: (terminalId, aheadMs) =>
      `Die Uhr von ${terminalId} geht ${off(aheadMs)}.${aheadMs < 0 ? ' Die Kasse gibt abgelaufene Reservierungen entsprechend später frei.' : ''}`,
    differ: (terminalId, aheadMs) =>
      `Die Uhren dieser Kasse und von ${terminalId} weichen um ${duration(Math.abs(aheadMs))} ab`,
    own: aheadMs => `Die Uhr dieser Kasse geht ${off(aheadMs)}`,
    ownNext:
      'Sie können weiter verkaufen, denn diese Kasse nutzt die Zeit der anderen Computer. Stellen Sie die Uhr des Computers, oder rufen Sie einen Admin.',
    differNext:
      'Sie können weiter verkaufen, doch Verkäufe erhalten womöglich eine falsche Zeit. Vergleichen Sie beide mit einem Handy, und stellen Sie die falsche Uhr.',
  },
  alerts: {
    title: 'Kasse',
    stopped: 'Der Verkauf ist gestoppt.',
    goesOn: 'Sie können wieder verkaufen.',
    silent: (node, sells) => `${node} antwortet nicht.${sells ? ' Sie können weiter verkaufen.' : ''}`,
    back: node => `${node} antwortet wieder.`,
    dismiss: 'Schließen',
  },
  disconnected: {
    title: 'Keine Verbindung zur Kasse',
    body: since => `Seit ${since}. Die Verbindung wird neu aufgebaut; die Anzeige kann veraltet sein.`,
    hint: 'Falls das Programm beendet wurde, starten Sie es wieder. Startet es nicht, suchen Sie Notfallmappen in seinem Datenordner unter „packs“.',
  },
  noQuorum: {
    title: (answering, all) =>
      answering === 0
        ? 'Verkauf gestoppt: Kein Knoten antwortet'
        : `Verkauf gestoppt: Nur ${count(answering)} von ${count(all)} Knoten ${isOne(answering) ? 'antwortet' : 'antworten'}`,
    unreachable: 'Verkauf gestoppt: Die Daten des Hauses sind nicht erreichbar',
    titleUnconfirmed: 'Verkauf gestoppt: Verkäufe werden nicht rechtzeitig bestätigt',
    since: at => `Seit ${at}.`,
    missing: 'Ohne Antwort:',
    needed: needed => (isOne(needed) ? 'Einer ist nötig.' : `${count(needed)} sind nötig.`),
    resumes: 'Dann geht es von selbst weiter.',
    promise: 'Kein Verkauf geht verloren, und es geht von selbst weiter.',
    closed: terminalId => `Verkauf gestoppt: ${terminalId} wurde beendet`,
    startAgain: terminalId =>
      `Alle Kassen verkaufen über das Programm an ${terminalId}: Starten Sie es dort wieder.`,
    runsAt: terminalId =>
      `Alle Kassen verkaufen über das Programm an ${terminalId}: Prüfen Sie, ob es dort läuft und ob dieser Computer verbunden ist.`,
  },
  shutOut: {
    title: 'Verkauf gestoppt: Ein Admin hat diese Kasse ausgesperrt',
    body: since =>
      `Seit ${since}. Verkauftes bleibt verkauft. Ein Admin lässt sie mit einem neuen Code wieder zu: am Hauptcomputer unter Cluster → Kassen.`,
    enter: 'Code eingeben',
  },
  atLeast: time => `mindestens ${time}`,
  'making-room': {
    title: 'Einen Moment: Ein Admin schafft Platz im Speicher',
    body: since =>
      `Der Verkauf wartet seit ${since} und geht von selbst weiter. Lassen Sie die Kasse laufen.`,
  },
  full: {
    title: 'Verkauf gestoppt: Der Speicher des Hauses ist voll',
    body: since =>
      `Seit ${since}. Kein Verkauf ging verloren. Ein Admin drückt „Jetzt Platz schaffen“ unter Cluster → Zustand. Sobald Platz ist, geht es von selbst weiter.`,
  },
  corrupt: {
    title: 'Verkauf gestoppt: Gespeicherte Daten sind beschädigt',
    body: since =>
      `Seit ${since}. Alle Verkäufe sind sicher. Ein Admin ersetzt den beschädigten Teil unter Cluster → Wartung.`,
  },
  refused: {
    title: 'Verkauf gestoppt: Diese Kasse darf nicht speichern',
    body: since =>
      `Seit ${since}. Ihr Konto oder Zertifikat gilt nicht mehr. Ein Admin behebt das unter Cluster → Zugang; dann geht es von selbst weiter.`,
  },
  'disk-full': {
    title: 'Verkauf gestoppt: Das Laufwerk dieses Computers ist voll',
    body: since =>
      `Seit ${since}. Löschen oder verschieben Sie Dateien auf diesem Computer; dann geht es von selbst weiter.`,
  },
  'disk-failed': {
    title: 'Verkauf gestoppt: Das Laufwerk dieses Computers speichert nicht',
    body: since =>
      `Seit ${since}. Es ist schreibgeschützt oder defekt. Starten Sie den Computer neu, und lassen Sie es prüfen.`,
  },
  recovering: {
    title: 'Einen Moment: Die Kassen gleichen sich ab',
    body: since => `Seit ${since}. Die letzten Änderungen werden zurückgeholt. Es geht von selbst weiter.`,
  },
  stale: {
    title: 'Die Anzeige kann veraltet sein',
    body: at => `Stand ${at}, wird neu geladen. Jeder Verkauf wird trotzdem geprüft.`,
    bodyUnknown: 'Wird neu geladen. Jeder Verkauf wird trotzdem geprüft.',
  },
  notifications: { title: 'Mitteilungen', markRead: 'Als gelesen markieren' },
  cashierChange: {
    title: 'Kassenkraft wechseln',
    who: 'Kassenkraft (↑ ↓)',
    confirm: 'Übernehmen',
    nobody:
      'Keine andere Kassenkraft hat eine PIN. Jede legt sie unter ihrem Namen bei „Ihre PIN“ fest. Die Leitung meldet sich mit Passwort an.',
    pinUse: 'Damit übernehmen Sie eine Kasse von anderen, ohne Ihr Passwort.',
  },
  menu: {
    label: name => `${name}: Darstellung und Abmelden`,
    theme: 'Darstellung',
    themes: { light: 'Hell', dark: 'Dunkel', system: 'Wie der Computer' },
    password: 'Passwort ändern',
    pin: 'Ihre PIN',
    training: 'Übung (Training)',
    demoBar: 'Leiste des Beispielhauses zeigen',
    endDemo: 'Beispielhaus beenden',
    signOut: 'Abmelden',
  },
  crash: {
    title: 'Diese Seite funktioniert nicht mehr',
    body: 'Das übrige Programm läuft weiter, und kein Verkauf ist betroffen.',
    details: 'Einzelheiten',
    again: 'Erneut öffnen',
  },
  noKey: {
    title: 'Diese Seite braucht ihre vollständige Adresse',
    body: 'Die Adresse enthält einen Schlüssel, damit niemand sonst an dieser Kasse verkaufen kann.',
  },
  foreignKey: {
    title: 'Diese Adresse öffnet diese Kasse nicht',
    body: 'Ihr Schlüssel ist veraltet oder gehört einer anderen Kasse. Lief hier ein Verkauf, zeigt das Fenster seiner Kasse, was aus ihm wurde.',
  },
  rightAddress:
    'Nutzen Sie das Fenster des Programms, oder kopieren Sie die ganze ausgegebene Adresse, auch alles nach dem Fragezeichen.',
  noScreens: {
    title: role => `Für die Rolle ${role} gibt es hier nichts`,
    body: 'Diese Ansicht ist für Personal und Veranstalter. Kunden melden sich am Publikumsfenster an.',
  },
  connecting: { title: 'Verbindung zur Kasse wird aufgebaut' },
}
