import type { Catalogue } from '../..'
import { bytes, count, counted, duration, isOne, listOf } from '../format'
import { findingSentence } from './findings'

const nodes = (howMany: number) => `${count(howMany)} Knoten`

const onComputers = (howMany: number) =>
  isOne(howMany) ? 'auf einem Computer' : `auf ${count(howMany)} Computern`

const inDative = (ms: number) => duration(ms).replace('Tage', 'Tagen')

const lasted = (ms: number | undefined) => (ms === undefined ? '' : ` nach ${inDative(ms)}`)

const safe = 'Alle bisherigen Verkäufe sind sicher.'

export const healthText: Catalogue['healthText'] = {
  title: 'Zustand',
  intro: (howMany, on) => `${nodes(howMany)} ${onComputers(on)}`,
  measured: (ago, terminalId) => `Von ${terminalId} ${ago} gemessen`,
  now: 'gerade',
  ago: ms => `vor ${inDative(ms)}`,
  answers: 'Auf einen Blick',
  notTold: 'Der Benutzer dieser Kasse darf das nicht sehen.',
  drill: {
    title: 'Was, wenn ein Knoten ausfällt?',
    says: leader =>
      `Zum Ausprobieren stoppt ${leader} für zehn Sekunden. Kunden warten vielleicht ein, zwei Sekunden.`,
    alone: 'Dann steht der Verkauf, denn es gibt nur einen. Von drei Knoten darf einer ausfallen.',
    stop: 'Leitknoten stoppen',
    confirm: 'Jetzt stoppen',
  },
  canSell: {
    question: 'Verkauf möglich?',
    yes: 'Ja',
    no: 'Nein',
    soon: 'Gleich',
    confirmed: (ms, ago) => `Ein Schreibtest wurde ${ago} in ${duration(ms)} bestätigt.`,
    notKnown: 'Unbekannt',
    tooOld: ago => `Der letzte Schreibtest wurde ${ago} bestätigt.`,
    unconfirmed: `Die Knoten bestätigen nicht rechtzeitig. ${safe}`,
    noQuorum: (answering, all, needed) =>
      isOne(all)
        ? 'Der einzige Knoten antwortet nicht.'
        : `${count(answering)} von ${nodes(all)} ${isOne(answering) ? 'antwortet' : 'antworten'}; ${needed} sind nötig.${answering > 0 ? ` ${safe}` : ''}`,
    notReached:
      'Kein Knoten, dessen Adresse diese Kasse kennt, bestätigt Verkäufe. Andere Kassen verkaufen vielleicht noch: Ergänzen Sie die Knoten unter Zugang.',
    'kept-out': 'Diese Kasse wurde ausgesperrt. Andere Kassen verkaufen vielleicht noch.',
    full: `Der Speicher ist voll. ${safe}`,
    corrupt: `Die Daten eines Knotens sind beschädigt. ${safe}`,
    refused: `Der Cluster lässt diese Kasse nicht speichern. ${safe}`,
    recovering: 'Die Kassen holen die letzten Änderungen zurück. Es geht von selbst weiter.',
    makingRoom: 'Es wird Platz geschaffen. Der Verkauf geht von selbst weiter.',
    electing: 'Die Knoten wählen einen Leitknoten; Verkäufe warten darauf.',
    unknown: 'Der erste Schreibtest läuft.',
  },
  mayFail: {
    question: 'Gibt es Reserve?',
    computers: howMany => `${count(howMany)} Computer`,
    nodes,
    nothing: 'Nicht angelegt',
    down: howMany => `${nodes(howMany)} aus`,
    unknown: 'Unbekannt',
    asked: (asked, all) =>
      `Diese Kasse kennt die Adresse von ${count(asked)} der ${nodes(all)}. Ergänzen Sie die anderen unter Zugang.`,
    nothingMore: 'Keine mehr',
    spread: (all, on, needed) => `${nodes(all)} ${onComputers(on)}; ${needed} müssen laufen.`,
    together: all =>
      isOne(all)
        ? 'Fällt der einzige Knoten aus, stoppt der Verkauf.'
        : `Alle ${all} Knoten laufen auf einem Computer. Fällt er aus, stoppt der Verkauf.`,
    withTill: (all, terminalId) =>
      `${isOne(all) ? '' : 'Kein zweiter Computer. '}Ist ${terminalId} aus oder beendet, stoppt der Verkauf.`,
    needed: (needed, all) => `Ein Verkauf braucht ${needed} von ${nodes(all)}.`,
  },
  confirmation: {
    question: 'Dauer eines Verkaufs?',
    unknown: 'Noch offen',
    evidence: slowMs => `Probeläufe der letzten 15 Min.; das langsamste Prozent: ${duration(slowMs)}.`,
    unknownWhy: 'Diese Kasse hat zuletzt nichts gemessen.',
    stopped: 'Gestoppt',
    stoppedWhy: 'Zurzeit wird kein Verkauf bestätigt.',
  },
  space: {
    question: 'Reicht der Speicher?',
    unknown: 'Unbekannt',
    silent: 'Kein Knoten antwortet.',
    free: share => `${Math.floor(share * 100)} % frei`,
    none: 'Er ist voll',
    steady: 'Jahrelang',
    days: days => (days < 1 ? 'Keinen Tag' : counted(days, 'Tag', 'Tage')),
    used: used => `${bytes(used)} belegt; die Grenze ist unbekannt.`,
    usedOf: (used, quota) => `${bytes(used)} von ${bytes(quota)} belegt.`,
    file: (file, quota, used) =>
      `Die Datenbankdatei belegt ${bytes(file)} von ${bytes(quota)}; ${bytes(used)} sind in Gebrauch. Platz schaffen verkleinert sie.`,
    roomFor: orders => `Das reicht für bis zu ${counted(orders, 'Auftrag', 'Aufträge')}.`,
    growth: perDay => (perDay <= 0 ? 'Es kommt nichts hinzu.' : `Täglich kommen ${bytes(perDay)} hinzu.`),
  },
  backup: {
    question: 'Letzte Sicherung?',
    none: 'Nie',
    failing: {
      says: 'Die letzte Sicherung oder ihre Prüfung schlug fehl',
      next: 'Die Seite Sicherungen nennt den Grund.',
    },
    old: 'Die letzte geprüfte Sicherung ist älter als ein Tag',
    noneWhy: 'Es gibt keine geprüfte Sicherung',
    next: 'Sichern Sie jetzt. Sie können weiter verkaufen.',
    soon: 'Noch keine',
    soonWhy: at => `Die nächste entsteht automatisch um ${at}.`,
    evidence: (at, size, onStick) =>
      `${at}, ${bytes(size)}, geprüft. ${onStick ? `Zuletzt außer Haus: ${onStick}.` : 'Keine liegt außer Haus.'}`,
    stickDue: {
      says: 'Seit einer Woche hat keine Sicherung das Haus verlassen',
      next: 'Ein Brand würde alles vernichten. Schreiben Sie eine Sicherung auf einen Stick, und nehmen Sie ihn mit.',
    },
  },
  dataErrors: {
    says: count => `Die letzte Prüfung fand ${counted(count, 'Fehler', 'Fehler')} in den Daten des Hauses`,
    next: {
      proof: 'Die Prüfung nennt jeden und was zu tun ist. Prüfen Sie danach erneut.',
      backup:
        'Die neueste Sicherung gilt daher nicht als geprüft. Starten Sie die Prüfung: Sie nennt jeden und was zu tun ist.',
    },
  },
  toDo: 'Jetzt zu tun',
  startNext: 'Sobald er wieder läuft, kopiert er das Verpasste von den anderen. Kein Verkauf geht verloren.',
  startAgain: node => `${node} wieder starten`,
  spaceEnds: {
    says: days =>
      `Bei diesem Tempo ist der Speicher des Hauses in ${counted(Math.max(1, days), 'Tag', 'Tagen')} voll`,
    little: share =>
      `${share < 0.01 ? 'Weniger als 1' : `Nur ${Math.floor(share * 100)}`} % vom Speicher des Hauses sind frei`,
    makeRoom:
      'Schaffen Sie Platz: Ist mehr als die Hälfte belegt, verdoppelt das die Grenze. Kein Verkauf wird gelöscht. Der Verkauf läuft weiter.',
    makeRoomLater:
      'Schaffen Sie unter Wartung Platz, wenn es ruhig ist: Ohne Reserveknoten pausiert der Verkauf so lange. Kein Verkauf wird gelöscht.',
    makeRoomWithAll: 'Schaffen Sie Platz, sobald alle Knoten antworten. Kein Verkauf wird gelöscht.',
    freeDisk: 'Das Laufwerk ist die Grenze: Löschen oder verschieben Sie Dateien auf diesem Computer.',
    raiseQuota: 'Bitten Sie den Betreiber Ihres etcd um eine größere Quota.',
  },
  disk: {
    says: free =>
      free < 1e6
        ? 'Das Laufwerk dieses Computers ist voll'
        : `Auf dem Laufwerk dieses Computers sind nur ${bytes(free)} frei`,
    next: 'Löschen oder verschieben Sie jetzt Dateien: Ein volles Laufwerk stoppt die Knoten.',
  },
  clocks: {
    wrong: (terminalId, aheadMs) =>
      `Die Uhr von ${terminalId} geht ${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'nach' : 'vor'}`,
    wrongNext:
      'Die Protokolle dort zeigen eine falsche Zeit, bis Version 0.11.0 auch die Verkäufe. Schalten Sie an dem Computer die automatische Uhrzeit ein.',
    differ: (terminalId, aheadMs) =>
      `Die Uhren dieser Kasse und von ${terminalId} weichen um ${duration(Math.abs(aheadMs))} ab`,
    differNext:
      'Vergleichen Sie beide mit einem Handy: Verkäufe erhalten womöglich eine falsche Zeit. Schalten Sie bei der falschen Uhr die automatische Uhrzeit ein.',
  },
  date: {
    says: 'Das Datum ist zweifelhaft',
    toDo: 'Nichts wird nach Datum gelöscht oder verfällt, bis die Uhr stimmt oder ein Admin das Datum unter der oberen Leiste bestätigt.',
    question: moment => `Ist es wirklich ${moment}?`,
    jumped: 'Die Uhr des Computers ist gesprungen.',
    lastUsed: day => `Das letzte bekannte Datum ist der ${day}.`,
    next: 'Ist das Datum falsch, stellen Sie die Uhr des Computers. Stimmt es, muss ein Admin es bestätigen.',
    adminNext: 'Ist das Datum falsch, stellen Sie die Uhr des Computers. Stimmt es, bestätigen Sie es.',
    uses: moment => `Für diese Kasse ist es ${moment}.`,
    inUse: 'Prüfen Sie es vor dem Verkauf, denn Verkäufe behalten dieses Datum.',
    correctThat: 'Stellen Sie diese Uhr in den Systemeinstellungen, oder rufen Sie einen Admin.',
    correctEither: 'Vergleichen Sie beide Uhren mit einem Handy, und stellen Sie die falsche.',
    paused: 'Sie können weiter verkaufen; das automatische Löschen ruht.',
    confirm: 'Datum bestätigen',
    consequence:
      'Vergleichen Sie Datum und Jahr mit einem Handy. Nach der Bestätigung werden Kundendaten, Sicherungen und Reservierungen, die demnach zu alt sind, endgültig entfernt.',
    confirmDay: day => `${day} bestätigen`,
    cancel: 'Abbrechen',
  },
  ownDisk: {
    'disk-full': {
      says: 'Das Laufwerk dieses Computers ist voll',
      next: 'Löschen oder verschieben Sie Dateien auf diesem Computer; dann geht es von selbst weiter.',
    },
    'disk-failed': {
      says: 'Das Laufwerk dieses Computers speichert nicht',
      next: 'Es ist schreibgeschützt oder defekt. Starten Sie den Computer neu, und lassen Sie es prüfen.',
    },
  },
  computers: {
    down: names => `${listOf(names)} ${isOne(names.length) ? 'speichert' : 'speichern'} keine neuen Verkäufe`,
    downNext: 'Prüfen Sie Strom und Netzwerk. Das Schaubild unten zeigt den Zustand jedes Computers.',
    twoVoters: {
      says: 'Nur noch zwei Knoten sind stimmberechtigt',
      next: 'Lassen Sie beide Computer eingeschaltet und laden Sie einen dritten ein.',
    },
  },
  notSaving: {
    says: 'Die Knoten antworten, speichern aber keine Verkäufe',
    next: 'Prüfen Sie ihre Laufwerke: Eines ist vielleicht defekt oder ausgelastet. Sobald sie wieder speichern, geht es von selbst weiter.',
  },
  missing: {
    says: n => `${counted(n, 'Verkauf fehlt', 'Verkäufe fehlen')} im Cluster`,
    next: 'Kunden haben diese Tickets. Ihre Plätze bleiben belegt, bis Sie entschieden haben.',
  },
  conflicts: {
    says: n => `${counted(n, 'Änderung kam', 'Änderungen kamen')} nach der Wiederherstellung nicht zurück`,
    next: 'Was davon betroffen ist, kann bis zu Ihrer Entscheidung gesperrt sein.',
  },
  secondCluster: {
    says: 'Ein zweiter Cluster dieses Hauses läuft',
    next: 'Klicken Sie oben auf „Entscheiden…“. Der andere Cluster beendet den Verkauf und tritt wieder bei.',
  },
  notCompared: {
    says: tills => `An ${listOf(tills)} verkaufte Plätze können frei erscheinen`,
    next: 'Die letzten Verkäufe von dort können fehlen. Die Seite Sicherungen sagt, wie sie zurückkommen.',
  },
  didNotHelp: 'Das hat nicht geholfen.',
  atInviter:
    'Die Knoten laufen an der Kasse, die diese eingeladen hat: Sehen Sie dort unter Cluster → Zustand nach.',
  onlyRoot: 'Fragen Sie den Betreiber des Clusters: Diese Kasse darf das nicht.',
  nodes: 'Knoten',
  columns: {
    node: 'Knoten',
    role: 'Rolle',
    health: 'Zustand',
    index: 'Raft-Index',
    lag: 'Verzug',
    database: 'Datenbank',
    roundTripMs: 'Antwortzeit',
    fsyncMs: 'Disk-Sync',
    version: 'Version',
  },
  explained: limitMs =>
    `Verzug zählt die Änderungen, die ein Knoten noch anwenden muss. Ein Disk-Sync (p99) über ${duration(limitMs)} löst eine Warnung aus.`,
  roles: { leader: 'leitet', follower: 'folgt', learner: 'holt auf' },
  states: {
    well: 'gut',
    silent: 'stumm',
    pausing: 'Pause',
    look: 'prüfen',
    copying: 'kopiert',
    waiting: 'wartet',
    stopped: 'gestoppt',
    full: 'voll',
    corrupt: 'beschädigt',
    unknown: 'nicht gefragt',
  },
  term: term => `Term ${count(term)}`,
  since: at => `seit ${at}`,
  notAsked: 'Diese Kasse kann nur Knoten messen, deren Adresse sie kennt.',
  notReported: 'Werte sind unbekannt, wenn ein Knoten sie dieser Kasse nicht meldet.',
  ofQuota: quota => `von ${bytes(quota)}`,
  unknown: 'unbekannt',
  none: '–',
  history: {
    title: 'Latenz und Verkäufe',
    ranges: { 10: '10 Min.', 60: '1 Std.' },
    latency: 'Langsamster Schreibvorgang',
    sales: 'Verkäufe',
    salesPer: { 10: 'Verkäufe je 10 Sekunden, alle Kassen', 60: 'Verkäufe je Minute, alle Kassen' },
    noWrite: 'keiner bestätigt',
    leaderChange: 'Leitwechsel',
    newLeader: node => `Neuer Leitknoten: ${node}`,
    outage: 'Ausfall',
    time: 'Zeit',
    events: 'Ereignisse',
    now: 'jetzt',
  },
  events: {
    title: 'Verlauf',
    list: 'Das Neueste zuerst',
    empty: 'Keine Warnungen.',
    all: 'Alle',
    notifyMe: 'Auch außerhalb des Fensters melden',
    warnings: 'Warnungen',
  },
  happened: {
    'quorum-lost': ({ closedTill }) =>
      `Verkauf gestoppt: ${closedTill ? `${closedTill} wurde beendet` : 'Die Knoten bestätigen nicht'}`,
    'quorum-back': ({ lastedMs }) => `Die Knoten bestätigen${lasted(lastedMs)} wieder`,
    leader: ({ node = '' }) => `${node} ist jetzt Leitknoten`,
    'node-silent': ({ node = '' }) => `${node} antwortet nicht`,
    'node-back': ({ node = '', lastedMs }) => `${node} antwortet${lasted(lastedMs)} wieder`,
    joined: ({ node = '' }) => `${node} ist dem Cluster beigetreten`,
    left: ({ node = '' }) => `${node} hat den Cluster verlassen`,
    found: ({ node = '', finding }) => (finding ? findingSentence(finding, [node]) : ''),
    mended: ({ node = '', lastedMs }) => `${node} ist${lasted(lastedMs)} wieder in Ordnung`,
    'computer-joined': ({ node = '' }) => `${node} gehört jetzt zum Haus`,
    'now-main': ({ node = '' }) => `${node} ist jetzt der Hauptcomputer`,
    'now-voter': ({ node = '' }) => `${node} ist jetzt einer der Computer mit Stimme`,
    'now-copy': ({ node = '' }) => `${node} führt jetzt eine Kopie`,
    'now-till': ({ node = '' }) => `${node} ist jetzt eine Kasse ohne Stimme und Kopie`,
    'node-failed': ({ node = '' }) => `${node} läuft, kann aber seine Daten nicht nutzen`,
    drill: ({ node = '' }) => `Übung: Der Knoten von ${node} wurde angehalten`,
    'shut-out': ({ node = '' }) => `Ein Admin hat ${node} aus dem Haus ausgesperrt`,
    'took-over': ({ node = '', by }) =>
      by ? `${by} hat auf ${node} umgeschaltet` : `Es wurde auf ${node} umgeschaltet`,
    'till-started': ({ lastedMs }) =>
      `Diese Kasse wurde gestartet${lastedMs === undefined ? '' : `. Sie war ${duration(lastedMs)} aus`}`,
    'till-closed': () => 'Diese Kasse wurde beendet',
    restored: ({ by = '' }) => `${by} hat eine Sicherung eingespielt`,
    'recovery-began': () => 'Der Verkauf wartet: Die letzten Änderungen kommen zurück',
    'recovery-ended': ({ lastedMs }) => `Das Zurückholen endete${lasted(lastedMs)}`,
    'store-full': () => 'Der Verkauf steht: Der Speicher ist voll',
    'store-has-room': ({ lastedMs }) => `Der Speicher hat${lasted(lastedMs)} wieder Platz`,
    'making-room': () => 'Ein Admin begann, Platz zu schaffen',
    'node-pauses': ({ node = '' }) => `${node} pausiert wie geplant`,
    'new-limit': ({ figure = 0 }) => `Die Grenze des Speichers liegt jetzt bei ${bytes(figure)}`,
    'errors-found': ({ figure = 0 }) =>
      `Eine Prüfung fand ${counted(figure, 'Fehler', 'Fehler')} in den Daten`,
    'room-made': () => 'Platz wurde geschaffen',
    'room-not-made': () => '„Platz schaffen“ ist nicht gelungen. Kein Verkauf ging verloren',
    'till-cut-off': () => 'In der Minute danach fiel diese Kasse aus: Stromausfall oder Absturz',
  },
}
