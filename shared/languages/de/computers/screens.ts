import type { Catalogue } from '../..'
import { counted, duration, isOne, listOf } from '../format'

export const computersText: Catalogue['computersText'] = {
  title: 'Die Computer',
  way: {
    one: main =>
      `Alle Daten liegen auf einem Computer, ${main}: Fällt er aus, stehen alle Kassen, bis eine Sicherung eingespielt ist.`,
    copy: (main, copy) =>
      `${main} ist der Hauptcomputer und muss laufen: Fällt er aus, übernimmt die Leitung an ${copy}, wo eine Kopie liegt.`,
    copyOff: (main, copy) =>
      `${main} ist der Hauptcomputer, und neue Verkäufe liegen nur dort: Die Kopie, ${copy}, antwortet nicht.`,
    three: 'Drei Computer haben je eine Stimme: Einer davon darf ausfallen, und nichts geht verloren.',
    stopped: 'Das Haus verkauft nur, solange zwei Computer mit Stimme zusammenarbeiten.',
    short: 'Das Haus verkauft, solange zwei Computer mit Stimme laufen, und jetzt ist keiner entbehrlich.',
  },
  safer: {
    second: 'Sicherer: Laden Sie einen zweiten Computer ein, der eine Kopie hält.',
    two: 'Beide müssen laufen, bis ein dritter dazukommt. Kommt keiner, wählen Sie unten einen aus und machen ihn zum Hauptcomputer.',
    third: 'Sicherer: Laden Sie einen dritten Computer ein. Ein kleiner ohne Bildschirm genügt.',
    votes: 'Sicherer: Geben Sie drei Computern je eine Stimme.',
    switchOn: names => `Schalten Sie ${listOf(names)} ein, oder ersetzen Sie, was defekt ist.`,
    spare: (silent, spare) =>
      `Schalten Sie ${silent} ein. Oder wählen Sie dort unten „Daten nicht mehr halten“: Dann rückt ${spare} nach.`,
    fire: 'Ein Brand trifft alle drei: Bewahren Sie eine Sicherung außer Haus auf.',
    changing: 'Die Computer wechseln gerade ihre Rollen. Lassen Sie sie eingeschaltet.',
  },
  invite: 'Computer einladen',
  throughFirst: names =>
    `Aktualisieren Sie ${listOf(names)}: Bis dahin ${isOne(names.length) ? 'verkauft diese Kasse' : 'verkaufen diese Kassen'} nur, solange der erste Computer läuft.`,
  mayFail: {
    aCopy: 'Eine Kopie',
    one: main => `Fällt ${main} aus, stoppt der Verkauf. Nur dort liegen die Daten.`,
    copy: main => `Fällt ${main} aus, ruht der Verkauf, bis die Kopie übernimmt.`,
    three: (on, all) => `Computer mit Stimme: ${on} von ${all} in Betrieb. Zwei sind nötig.`,
  },
  backupThere: names => `Sie liegt vielleicht nur auf ${listOf(names)}.`,
  roles: {
    main: 'Hauptcomputer',
    voter: 'hat eine Stimme',
    copy: 'Kopie',
    till: 'Kasse',
    spare: 'Kasse, als Reserve',
  },
  isThis: 'dieser',
  node: {
    leads: 'Sein Knoten führt',
    follows: 'Hat alles',
    copying: 'Kopiert die Daten',
    waiting: 'Wartet auf die anderen',
    asking: 'Wartet auf einen fehlenden Computer',
    stopped: 'Sein Knoten ist gestoppt',
    lost: 'Muss alles neu kopieren',
    failing: 'Sein Knoten startet nicht',
  },
  behind: n => `${counted(n, 'Änderung', 'Änderungen')} im Rückstand`,
  on: 'Läuft',
  silent: 'Antwortet nicht',
  heard: when => `Zuletzt gehört ${when}`,
  noLink: names => `Keine Verbindung zu ${listOf(names)}`,
  choose: 'Wählen Sie einen Computer, um einen Ausfall zu üben oder ihn zu ersetzen.',
  elsewhere: 'Um diesen Computer zu ersetzen, öffnen Sie diese Seite an einem anderen.',
  needed: 'Ohne ihn stünde der Verkauf still; er lässt sich jetzt weder stoppen noch ersetzen.',
  stopsSelling: 'Der Verkauf steht still, bis der dritte Computer läuft oder die Leitung übernimmt.',
  acts: {
    drill: {
      name: 'Ausfall üben',
      asks: name =>
        `Der Knoten von ${name} stoppt für zehn Sekunden. Kunden warten vielleicht einige Sekunden.`,
      yes: 'Jetzt stoppen',
    },
    main: {
      name: 'Zum Hauptcomputer machen',
      asks: name => `${name} erhält die einzige Stimme und muss dann immer laufen, wenn jemand verkauft.`,
      yes: 'Stimme übertragen',
    },
    keep: {
      name: 'Daten halten lassen',
      asks: name => `Bleibt ${name} im Haus, am Kabel? Dann darf dort eine Kopie von allem liegen.`,
      yes: 'Ja, er bleibt',
    },
    release: {
      name: 'Daten nicht mehr halten',
      asks: name =>
        `${name} bleibt eine Kasse, kann aber für keinen anderen Computer mehr einspringen. Ein Computer in Reserve rückt nach.`,
      yes: 'Nur als Kasse nutzen',
    },
    replace: {
      name: 'Computer ersetzen',
      asks: name =>
        `${name} wird sofort ausgesperrt, und Sie erhalten einen Code für den neuen Computer. Verkauftes bleibt verkauft.`,
      yes: 'Ersetzen',
    },
    stolen: {
      name: 'Dieser Computer wurde gestohlen',
      asks: name =>
        `${name} wird sofort ausgesperrt, und seine Ticketschlüssel werden widerrufen. Der Dieb hat trotzdem alle Daten, auch die Ihrer Kunden, sofern die Festplatte nicht verschlüsselt war. Ändern Sie alle Passwörter, und verschlüsseln Sie die Festplatten aller Computer.`,
      yes: 'Aussperren',
    },
  },
  shutOut: name => `${name} ist ausgesperrt.`,
  drilling: 'Die Übung läuft. Beobachten Sie das Bild.',
  drilled: (name, pauseMs) =>
    `Bei der Übung mit ${name} dauerte die längste Pause im Verkauf ${duration(pauseMs)}.`,
  cancel: 'Abbrechen',
  votes: {
    change: 'Betriebsart ändern…',
    title: 'Drei Computer halten die Daten',
    question: 'Laufen immer zwei davon, wenn jemand verkauft?',
    about:
      'Wenn ja, darf einer ausfallen, aber keiner verkauft allein. Wenn nicht, verkauft der Hauptcomputer auch allein und muss laufen.',
    yes: 'Ja: je eine Stimme',
    no: 'Nein: ein Hauptcomputer',
  },
  maintenance:
    'Jeder Computer betreibt seinen eigenen Knoten. Unter Cluster → Zustand üben Sie einen Ausfall oder ersetzen einen Computer.',
}
