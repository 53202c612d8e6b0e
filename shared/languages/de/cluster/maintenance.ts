import type { Catalogue } from '../..'
import { bytes, counted, duration } from '../format'

export const maintenanceText: Catalogue['maintenanceText'] = {
  title: 'Wartung',
  intro: 'Jede Aufgabe steht im Protokoll, sobald sie beendet ist und der Speicher Platz hat.',
  closed: 'Diese Kasse darf nur verkaufen',
  closedWhy:
    'Einen Cluster mit Benutzern darf nur root warten. Bitten Sie den Betreiber, das mit etcdctl zu tun.',
  atInviter:
    'Die Knoten laufen an der Kasse, die diese eingeladen hat. Dort können Sie ihre Zahl ändern und sie ersetzen, stoppen oder starten.',
  groups: { practice: 'Übung und Speicher', nodes: 'Knoten verwalten', advanced: 'Erweitert' },
  selling: baskets => `${counted(baskets, 'Verkauf läuft', 'Verkäufe laufen')} gerade`,
  sellingWaits:
    'Die Kassen können bei jedem Knoten einige Sekunden stocken. Warten Sie besser, bis niemand verkauft.',
  noneFits: 'Dafür kommt gerade kein Knoten infrage.',
  node: 'Knoten',
  size: 'Knoten',
  cancel: 'Nicht jetzt',
  callOff: 'Abbrechen',
  failed: name => `${name}: gescheitert`,
  room: (freed, used, quota, isRaised) =>
    `${[isRaised && 'Die Grenze wurde angehoben.', freed > 0 && `${bytes(freed)} wurden frei.`].filter(Boolean).join(' ') || 'Es gab nichts freizugeben.'} Die Daten des Hauses belegen ${bytes(used)}${quota ? ` von ${bytes(quota)}` : ''}.`,
  pause: (ms, wentOn) =>
    `Die längste Pause dauerte ${duration(ms)}. ${wentOn ? 'Der Verkauf ging weiter, und der Knoten ist zurück.' : 'Das hat den Verkauf gestoppt: Ein weiterer Knoten fiel aus, oder der Computer ist zu langsam. Der Knoten ist zurück.'}`,
  peerUrl: 'Adresse für die anderen Knoten',
  peerUrlHint: 'Etwa http://10.0.0.4:2380',
  sizes: {
    '1': '1 (keiner darf ausfallen)',
    '3': '3 (einer darf ausfallen)',
    '5': '5 (zwei dürfen ausfallen)',
  },
  steps: {
    'backing-up': () => 'Die Sicherung wird erst zu Ende geschrieben…',
    compacting: () => 'Überholte Datenstände werden verworfen…',
    defragmenting: node => `${node} gibt Speicher frei…`,
    enlarging: node => `${node} startet mit mehr Speicher neu…`,
    disarming: () => 'Etwaige Alarme werden aufgehoben…',
    leading: node => `${node} übernimmt die Leitung…`,
    down: node => `${node} ist aus. Der Verkauf läuft über die anderen…`,
    starting: node => `${node} startet wieder…`,
    joining: node => `${node} tritt bei…`,
    'catching-up': node => `${node} kopiert alles von den anderen…`,
    leaving: node => `${node} scheidet aus…`,
    awaited: (node, version) =>
      `Starten Sie jetzt ${version ? `etcd ${version}` : 'etcd'} auf ${node} mit diesem Befehl. Der Knoten zählt, sobald er aufgeholt hat.`,
  },
  tasks: {
    drill: {
      name: 'Übung: einen Knoten ausfallen lassen',
      says: 'Stoppt einen Knoten für zehn Sekunden und misst die Pause an den Kassen. Kunden warten vielleicht ein, zwei Sekunden.',
      begin: 'Ausfallen lassen',
      done: 'Die Übung ist vorbei',
    },
    resize: {
      name: 'Zahl der Knoten ändern',
      says: 'Sie können weiter verkaufen. Mehrere Knoten auf einem Computer schützen vor dem Absturz eines Prozesses, nicht vor dem Verlust des Computers.',
      begin: 'Ändern',
      done: 'Der Cluster hat seine neue Größe',
    },
    replace: {
      name: 'Knoten ersetzen',
      says: 'Bei beschädigten Daten: Ein leerer Knoten tritt an die Stelle und kopiert alles von den anderen. Sie können weiter verkaufen.',
      begin: 'Ersetzen',
      done: 'Der Knoten wurde ersetzt',
    },
    'add-member': {
      name: 'Knoten hinzufügen',
      says: 'Auf einem anderen Computer: Sie erhalten den Befehl, der ihn dort startet. Sie können weiter verkaufen.',
      begin: 'Hinzufügen',
      done: 'Der neue Knoten gehört zum Cluster',
    },
    'remove-member': {
      name: 'Knoten entfernen',
      says: 'Endgültig: Mit seinen alten Daten kann er nicht zurück. Entfernen Sie einen toten Knoten, bevor Sie einen neuen hinzufügen.',
      begin: 'Entfernen',
      done: 'Der Knoten ist entfernt',
    },
    'make-room': {
      name: 'Platz schaffen',
      says: 'Gibt Speicher frei, ohne einen Verkauf zu löschen. Sie können weiter verkaufen.',
      saysAlone: 'Gibt Speicher frei, ohne einen Verkauf zu löschen. Der Verkauf pausiert so lange.',
      begin: 'Jetzt Platz schaffen',
      done: '„Platz schaffen“ ist fertig',
    },
    compact: {
      name: 'Verdichten',
      says: 'Verwirft überholte Datenstände, aber keinen Verkauf. Der Cluster tut das stündlich von selbst.',
      begin: 'Verdichten',
      done: 'Überholte Datenstände sind verworfen',
    },
    defragment: {
      name: 'Defragmentieren',
      says: 'Gibt Knoten für Knoten Speicher frei, am Leitknoten zuletzt. Am besten, wenn niemand verkauft.',
      saysAlone: 'Gibt Speicher auf dem Knoten frei. Der Verkauf pausiert so lange.',
      begin: 'Defragmentieren',
      done: 'Alle Knoten sind defragmentiert',
    },
    disarm: {
      name: 'Alarme aufheben',
      says: 'Lässt den Cluster wieder speichern, nachdem er voll war und Platz geschaffen wurde.',
      begin: 'Aufheben',
      done: 'Die Alarme sind aufgehoben',
    },
    'move-leader': {
      name: 'Leitknoten wechseln',
      says: 'Übergibt die Leitung an einen anderen Knoten. Der Verkauf stockt weniger als eine Sekunde.',
      begin: 'Leitung übergeben',
      done: 'Ein anderer Knoten leitet',
    },
    stop: {
      name: 'Knoten stoppen',
      says: 'Er bleibt aus, bis jemand ihn hier startet oder das Programm neu startet. Ein weiterer Ausfall kann dann den Verkauf stoppen.',
      begin: 'Stoppen',
      done: 'Der Knoten ist aus',
    },
    start: {
      name: 'Knoten starten',
      says: 'Er holt das Verpasste auf und zählt wieder mit.',
      saysAlone: 'Startet den Knoten, falls er gestoppt ist, damit der Verkauf weitergeht.',
      begin: 'Starten',
      done: 'Der Knoten antwortet',
    },
  },
}
