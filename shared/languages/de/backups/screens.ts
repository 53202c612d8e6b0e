import type { Catalogue } from '../..'
import { count, bytes as size } from '../format'

export const backupsText: Catalogue['backupsText'] = {
  title: 'Sicherungen',
  intro: 'Eine Kopie von allem: Veranstaltungen, Verkäufe, Personen und Einstellungen.',
  size,
  last: {
    hasErrors: n => `Die Daten der neuesten Sicherung haben ${count(n)} Fehler`,
    whichErrors: 'Sie gilt nicht als geprüft. Beheben Sie, was die Prüfung nennt, und sichern Sie erneut.',
    title: 'Letzte geprüfte Sicherung',
    never: 'Noch keine',
    neverMore: 'Sichern Sie jetzt. Zur Prüfung wird die Sicherung in einem Testcluster wiederhergestellt.',
    now: 'Gerade eben',
    ago: minutes =>
      minutes < 120
        ? `Vor ${count(minutes)} Min.`
        : minutes < 48 * 60
          ? `Vor ${count(Math.floor(minutes / 60))} Stunden`
          : `Vor ${count(Math.floor(minutes / (24 * 60)))} Tagen`,
    more: (taken, sizeBytes, keys, terminalId) =>
      `Erstellt ${taken} von ${terminalId}: ${size(sizeBytes)}, ${count(keys)} Schlüssel, testweise wiederhergestellt, keine Fehler.`,
    next: at => `Nächste Sicherung ${at}.`,
    notHere: 'Diese Kasse sichert nicht automatisch. Wählen Sie dafür einen Ordner.',
    backUp: 'Jetzt sichern und prüfen',
  },
  steps: {
    saving: 'Die Sicherung wird geschrieben',
    checking: 'Sie wird in einem Testcluster wiederhergestellt und geprüft',
    preparing: 'Die Daten der Knoten werden vorbereitet',
    replacing: 'Der Cluster wird ersetzt. Die Kassen verbinden sich von selbst',
  },
  problems: {
    missing: {
      what: 'Der Sicherungsordner existiert nicht',
      next: 'Verbinden Sie Laufwerk oder Netzwerk, oder wählen Sie einen anderen Ordner.',
    },
    silent: {
      what: 'Der Sicherungsordner antwortet nicht',
      next: 'Sie können weiter verkaufen. Prüfen Sie Laufwerk oder Netzwerk, oder wählen Sie einen anderen Ordner.',
    },
    denied: {
      what: 'Diese Kasse darf nicht in den Sicherungsordner schreiben',
      next: 'Ändern Sie die Rechte des Ordners, oder wählen Sie einen anderen.',
    },
    'not-root': {
      what: 'Nur der Benutzer „root“ kann diesen Cluster sichern',
      next: 'Sichern Sie dort, wo die Knoten laufen, oder melden Sie diese Kasse unter Cluster → Zugang als root an.',
    },
    full: {
      what: 'Der Speicherplatz reicht nicht',
      next: 'Schaffen Sie Platz, oder wählen Sie einen Ordner auf einem anderen Laufwerk.',
    },
    damaged: {
      what: 'Eine Sicherung ist beschädigt',
      next: 'Nutzen Sie eine andere, und lassen Sie das Laufwerk prüfen.',
    },
    'no-backup': { what: 'Diese Datei ist keine Sicherung', next: 'Nutzen Sie eine andere.' },
    'no-tool': {
      what: 'Die Sicherung ist gespeichert, lässt sich hier aber nicht prüfen',
      next: 'Installieren Sie etcdutl neben etcd, und versuchen Sie es erneut.',
    },
    undone: {
      what: 'Die Wiederherstellung ist gescheitert: Alles ist wie zuvor',
      next: 'Sie können weiter verkaufen. Versuchen Sie es zu einer ruhigen Zeit oder mit einer anderen Sicherung.',
    },
    stopped: {
      what: 'Der Cluster startet nicht mehr, und kein Verkauf ist möglich',
      next: 'Starten Sie das Programm an dieser Kasse neu.',
    },
    'store-full': {
      what: 'Die erste Sicherung braucht Platz im Speicher des Hauses',
      next: 'Schaffen Sie Platz unter Cluster → Zustand. Bis dahin sichert der Befehl „backup“.',
    },
    'no-answer': {
      what: 'Die Knoten haben nicht bis zum Ende geantwortet',
      next: 'Versuchen Sie es erneut, wenn sie laut Cluster → Zustand antworten.',
    },
    failed: {
      what: 'Die Sicherung ist gescheitert',
      next: 'Das stoppt den Verkauf nicht. Versuchen Sie es erneut.',
    },
  },
  list: {
    title: 'Sicherungen in diesem Ordner',
    caption: 'Sicherungen, die neueste zuerst',
    taken: 'Erstellt',
    by: 'Von',
    till: (terminalId, isForeign) => (isForeign ? `${terminalId}, anderes Haus` : terminalId),
    size: 'Größe',
    orders: 'Aufträge',
    state: 'Geprüft',
    verified: 'fehlerfrei',
    violations: n => `${count(n)} Fehler`,
    untried: 'ungeprüft',
    test: 'Testen',
    testThis: 'Diese Sicherung testen',
    testOf: taken => `Sicherung von ${taken} testen`,
    restore: 'Einspielen…',
    restoreOf: taken => `Sicherung von ${taken} einspielen`,
    empty: 'In diesem Ordner liegt noch keine Sicherung.',
    underWay: 'Eine Sicherung steht hier, sobald sie gespeichert und geprüft ist.',
  },
  stick: {
    title: 'Außer Haus',
    about:
      'Ein Brand trifft alle Computer. Nehmen Sie jede Woche eine verschlüsselte Sicherung auf einem USB-Stick mit.',
    last: at => `Der letzte Stick wurde ${at} beschrieben.`,
    field: 'Pfad des Sticks',
    hint: 'Sie können auch einen Ordner auf einem anderen Laufwerk wählen.',
    drives: {
      title: 'Wechseldatenträger',
      none: 'Es ist kein USB-Laufwerk angeschlossen. Sobald Sie eines anschließen, erscheint es hier.',
      unknown:
        'Die Laufwerke dieses Computers lassen sich nicht auflisten. Geben Sie den Pfad Ihres USB-Laufwerks ein.',
      unnamed: 'USB-Laufwerk',
      free: size => `${size} frei`,
    },
    write: 'Auf den Stick schreiben',
    written: 'Fertig. Werfen Sie den Stick aus, und nehmen Sie ihn mit.',
    key: 'Schlüssel Ihrer Sticks',
    keepKey:
      'Schreiben Sie ihn auf, und verwahren Sie ihn außer Haus, getrennt vom Stick. Ohne ihn lässt sich kein Stick öffnen.',
    isEncrypted: 'Diese Sicherung ist verschlüsselt',
    whereKey: 'Die dreißig Ziffern, die die Seite Sicherungen beim Beschreiben des Sticks gezeigt hat.',
    open: 'Sicherung öffnen',
  },
  folder: {
    title: 'Wo und wann',
    field: 'Ordner',
    hint: 'Vollständiger Pfad. Leer: der Datenordner dieser Kasse.',
    own: 'Diese Kasse betreibt den Cluster und sichert ihn daher stündlich und am Ende jedes Geschäftstags.',
    named: 'Diese Kasse sichert den Cluster stündlich und am Ende jedes Geschäftstags.',
    none: 'Ein anderer Computer betreibt den Cluster. Wählen Sie einen Ordner, dann sichert diese Kasse ihn stündlich.',
    restoredThere:
      'Sicherungen spielen Sie an der Kasse ein, die diese eingeladen hat. Ist jener Computer defekt oder weg, bietet diese Kasse es an, solange der Verkauf steht.',
    kept: 'Aufbewahrt: die letzten 24, dann 14 Tage lang eine pro Tag und 8 Wochen lang eine pro Woche.',
    onOwnDisk: 'Dieser Ordner liegt auf dem Laufwerk dieses Computers',
    onOwnDiskNext:
      'Die Sicherungen gingen mit dem Computer verloren. Falls Sie ein anderes Laufwerk meinten, schließen Sie es an, und prüfen Sie die Schreibweise.',
    onOtherDisk: 'Dieser Ordner liegt auf einem anderen Laufwerk als die Daten der Kasse.',
    elsewhere:
      'Nutzen Sie möglichst ein anderes Laufwerk: Eine Sicherung auf diesem Computer geht mit ihm verloren.',
    save: 'Speichern',
  },
  byHand: {
    title: taken => `${taken} von Hand einspielen`,
    why: 'Diese Kasse betreibt den Cluster nicht; jeder Knoten wird an seinem Computer wiederhergestellt.',
    first: 'Kopieren Sie die Datei auf jeden Computer, und beenden Sie etcd überall.',
    second: 'Führen Sie für jeden Knoten den Befehl aus:',
    last: 'Starten Sie jedes etcd mit diesem Datenordner. Die Kassen verbinden sich von selbst und listen hier ihre späteren Verkäufe auf. Starten Sie alle vorhandenen Kassen vor einer neuen, damit jede ihre Nummer behält.',
    copy: node => `Befehl für ${node} kopieren`,
    copied: 'Kopiert',
    close: 'Schließen',
  },
  restored: {
    what: (at, taken) => `Wiederhergestellt ${at} aus der Sicherung von ${taken}`,
    takenOver: (at, terminalId, until) => `${terminalId} hat ${at} übernommen, mit allem bis ${until}`,
    aside: (path, terminalId) =>
      `Die Daten, die ${terminalId} vor der Wiederherstellung hatte, liegen in ${path}. Löschen Sie sie, wenn Sie sie nicht mehr brauchen.`,
  },
  awaited: {
    title: 'Kassen, deren Verkäufe fehlen könnten',
    about: 'Bis diese Kassen ihre Verkäufe gemeldet haben, können dort verkaufte Plätze frei erscheinen.',
    next: {
      'this-till': 'Starten Sie jede Kasse, dann kommen ihre Verkäufe zurück.',
      others: 'Starten Sie jede Kasse, dann kommen ihre Verkäufe zurück.',
      computers:
        'Verbinden Sie jede mit dem Netzwerk, und schalten Sie sie ein, während der Hauptcomputer läuft: Sie tritt wieder bei und bringt ihre Verkäufe mit.',
      'inviting-till':
        'Öffnen Sie diese Seite an dem Computer, der die Daten hält, bevor Sie eine davon einschalten. Dort steht, welche einen neuen Einladungscode brauchen.',
    },
    on: computer => `auf dem Computer „${computer}“`,
    old: {
      title: 'Computer, die einen neuen Einladungscode brauchen',
      warning:
        'Verkaufen Sie an diesen Computern erst, wenn sie wieder beigetreten sind. Sonst können Plätze doppelt verkauft werden.',
      steps: [
        'Klicken Sie auf „Code erstellen“. Jeder Computer braucht einen eigenen.',
        'Verbinden Sie den alten Computer mit diesem Netzwerk, und schalten Sie ihn dann ein. Meldet er einen zweiten Cluster, behalten Sie den neu eingespielten: Dann tritt er ohne Code bei.',
        'Geben Sie sonst den Code dort unter Cluster → Zugang ein, und starten Sie die Kasse neu. Kann sie nicht verkaufen, klicken Sie dazu auf „… ist defekt oder weg…“. Sie behält ihre Nummer und bringt ihre Verkäufe mit.',
      ],
      unheard:
        'In einem anderen Netzwerk oder mit Version 0.11.0 oder älter bemerkt ein alter Computer diesen nicht und verkauft womöglich ohne Warnung weiter. Lassen Sie ihn aus, bis Sie den Code eingeben können, und sagen Sie dem Personal Bescheid.',
    },
    giveUp: 'Sie kommt nicht wieder',
  },
}
