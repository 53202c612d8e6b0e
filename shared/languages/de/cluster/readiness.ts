import type { ReadinessFinding } from '../../../cluster/readiness-contract'
import type { Catalogue } from '../..'
import { paperNumbersText } from '../backups/left-open'
import { bytes, count, counted, duration, isOne, listOf } from '../format'
import { healthText } from './health'

const listed = ({ names = [], isNameless }: ReadinessFinding) =>
  isNameless
    ? `${counted(names.length, 'Kopie', 'Kopien')} der Daten`
    : listOf(names.length > 3 ? [...names.slice(0, 3), `${count(names.length - 3)} weitere`] : names)

const namesOne = ({ names = [] }: ReadinessFinding) => names.length === 1

const printerStates: Record<string, string> = {
  off: 'Der Drucker ist aus oder nicht angeschlossen',
  'no-printer': 'Unter der Adresse des Druckers antwortet kein Bondrucker',
  'out-of-paper': 'Der Drucker hat kein Papier',
  'cover-open': 'Der Deckel des Druckers ist offen',
  gone: 'Der Computer kennt den Drucker nicht mehr',
  stopped: 'Der Drucker ist in den Einstellungen des Computers angehalten',
  refused: 'Der Drucker nimmt nichts an',
  'needs-desktop': 'Nur die Desktop-Anwendung druckt auf dem Drucker dieser Kasse',
  'paper-low': 'Das Papier des Druckers geht zur Neige',
}

const diskStates: Record<string, { says: string; next: string }> = healthText.ownDisk

const stoppedStates: Record<string, { says: string; next: string }> = {
  'kept-out': {
    says: 'Hier ist kein Verkauf möglich: Diese Kasse wurde ausgesperrt',
    next: 'Ein Admin erstellt am Hauptcomputer einen neuen Code.',
  },
  'no-quorum': {
    says: 'Kein Verkauf möglich: Verkäufe werden nicht bestätigt',
    next: 'Ein Admin findet Ursache und Abhilfe unter Cluster → Zustand.',
  },
  full: {
    says: 'Kein Verkauf möglich: Der Speicher des Hauses ist voll',
    next: 'Ein Admin drückt „Jetzt Platz schaffen“ unter Cluster → Zustand.',
  },
  corrupt: {
    says: 'Kein Verkauf möglich: Gespeicherte Daten sind beschädigt',
    next: 'Ein Admin ersetzt ihn unter Cluster → Wartung.',
  },
  'disk-full': {
    says: 'Hier ist kein Verkauf möglich: Das Laufwerk ist voll',
    next: healthText.ownDisk['disk-full'].next,
  },
  'disk-failed': {
    says: 'Hier ist kein Verkauf möglich: Das Laufwerk speichert nicht',
    next: healthText.ownDisk['disk-failed'].next,
  },
  recovering: {
    says: 'Kurz kein Verkauf möglich: Die Kassen gleichen sich ab',
    next: healthText.canSell.recovering,
  },
  refused: {
    says: 'Kein Verkauf möglich: Diese Kasse darf nicht speichern',
    next: 'Ein Admin prüft Konto und Zertifikat unter Cluster → Zugang.',
  },
}

export const readinessText: Catalogue['readinessText'] = {
  ask: 'Bereit zum Einlass?',
  looking: 'Alles wird geprüft',
  yes: 'Ja, der Einlass kann beginnen',
  mind: 'Ja, aber prüfen Sie dies',
  no: 'Noch nicht',
  again: 'Erneut prüfen',
  checks: {
    selling: {
      ready: ({ figure = 0 }) =>
        figure === 0 ? 'Verkäufe werden bestätigt' : `Ein Verkauf ist in ${count(figure)} ms bestätigt`,
      wrong: ({ figure = 0, state = '' }) =>
        stoppedStates[state]?.says ?? `Ein Verkauf braucht ${count(figure)} ms`,
      next: ({ state = '' }) =>
        stoppedStates[state]?.next ?? 'Ein Admin findet die Ursache unter Cluster → Zustand.',
      unanswered: 'Die Daten des Hauses sind nicht erreichbar: kein Verkauf möglich',
    },
    nodes: {
      ready: ({ figure = 0, state }) =>
        isOne(figure)
          ? 'Die Daten des Hauses sind erreichbar'
          : `Jeder Verkauf wird ${count(figure)}-fach gespeichert${state === 'together' ? ', aber nur auf einem Computer' : ''}`,
      wrong: finding =>
        finding.state === 'two'
          ? 'Nur zwei Computer haben eine Stimme, und beide müssen laufen'
          : finding.state === 'no-address'
            ? `Diese Kasse hat keine Adresse für ${listed(finding)}`
            : `${listed(finding)} ${namesOne(finding) ? 'antwortet' : 'antworten'} nicht`,
      next: ({ state }) =>
        ({
          'no-address':
            'Ein Admin ergänzt sie unter Cluster → Zugang. Bis dahin hängt diese Kasse von den anderen ab.',
          copy: 'Schalten Sie ihn ein. Bis dahin liegen neue Verkäufe nur auf dem Hauptcomputer.',
          two: 'Ein Admin lädt unter Cluster → Zustand einen dritten ein oder macht einen zum Hauptcomputer.',
        })[state ?? ''] ??
        'Ist der zugehörige Computer aus, schalten Sie ihn ein. Sonst lassen Sie einen Admin unter Cluster → Zustand nachsehen: Der nächste Ausfall kann den Verkauf stoppen.',
      unanswered: 'Ob die Daten des Hauses erreichbar sind, ist unbekannt',
    },
    disks: {
      ready: ({ figure = 0, state }) =>
        state === 'unknown'
          ? 'Diese Kasse weiß nicht, wie schnell die Laufwerke sind'
          : `Die Laufwerke speichern in höchstens ${duration(figure)}`,
      wrong: finding =>
        `Das Speichern auf ${listed(finding)} dauerte bis zu ${duration(finding.figure ?? 0)}`,
      next: 'Verkäufe warten darauf. Beenden Sie, was sonst auf das Laufwerk schreibt, etwa ein Update oder eine Kopie.',
      unanswered: 'Die Laufwerke ließen sich nicht prüfen',
    },
    space: {
      ready: ({ figure = 0, state }) =>
        state === 'unknown'
          ? 'Diese Kasse weiß nicht, wie viel Speicher das Haus noch hat'
          : `${Math.floor((1 - figure) * 100)} % des Speichers sind frei`,
      wrong: ({ figure = 0, state }) =>
        state === 'disk'
          ? 'Das Laufwerk dieses Computers lässt zu wenig Platz für Verkäufe'
          : state === 'ends'
            ? healthText.spaceEnds.says(figure)
            : figure >= 1
              ? 'Der Speicher des Hauses ist voll'
              : healthText.spaceEnds.little(1 - figure),
      next: ({ figure = 0, state }) =>
        state === 'disk'
          ? healthText.disk.next
          : state === 'ends' || figure >= 1
            ? 'Ein Admin sieht unter Cluster → Zustand, was zu tun ist.'
            : 'Ein Admin schafft Platz unter Cluster → Wartung. Ist der Speicher voll, stoppt der Verkauf.',
      unanswered: 'Der Speicher ließ sich nicht prüfen',
    },
    picture: {
      ready: () => 'Diese Kasse zeigt jede Änderung sofort',
      wrong: () => 'Die Anzeige dieser Kasse ist veraltet',
      next: ({ is }) =>
        is === 'unanswered'
          ? 'Sie holt von selbst auf, sobald die Verbindung wieder steht.'
          : 'Prüfen Sie das Netzwerkkabel. Dauert es länger als eine Minute, starten Sie die Kasse neu.',
      unanswered: 'Die Anzeige dieser Kasse kann veraltet sein',
    },
    clocks: {
      ready: () => 'Die Uhren aller Kassen stimmen überein',
      wrong: finding => `Die Uhrzeit an ${listed(finding)} weicht von den anderen ab`,
      next: 'Schalten Sie in den Systemeinstellungen die automatische Uhrzeit ein.',
      unanswered: 'Die Uhren ließen sich nicht vergleichen',
    },
    backups: {
      ready: ({ figure = 0 }) => `Die letzte geprüfte Sicherung ist ${duration(figure)} alt`,
      wrong: ({ figure = 0, state }) =>
        state === 'failing'
          ? 'Die letzte Sicherung oder ihre Prüfung ist fehlgeschlagen'
          : state === 'none'
            ? 'Es gibt keine geprüfte Sicherung'
            : `Die letzte geprüfte Sicherung ist ${duration(figure)} alt`,
      next: 'Ein Admin sichert unter Cluster → Sicherungen. Das stoppt den Verkauf nicht.',
      unanswered: 'Die Sicherungen ließen sich nicht prüfen',
    },
    missing: {
      ready: () => 'Es fehlt kein Verkauf, den die Kassen kennen',
      wrong: finding =>
        [
          finding.names?.length && `${listed(finding)} ${namesOne(finding) ? 'fehlt' : 'fehlen'}`,
          finding.figure && healthText.conflicts.says(finding.figure),
        ]
          .filter(Boolean)
          .join('. '),
      next: ({ figure }) =>
        figure
          ? 'Ein Admin entscheidet unter Cluster → Sicherungen.'
          : 'Die Kunden behalten ihre Plätze. Ein Admin holt die Verkäufe unter Cluster → Sicherungen zurück.',
      unanswered: 'Ob Verkäufe fehlen, ließ sich nicht prüfen',
    },
    tills: {
      ready: () => 'Auf keine Kasse wird nach einer Wiederherstellung gewartet',
      wrong: finding => `An ${listed(finding)} verkaufte Plätze können frei erscheinen`,
      next: finding =>
        finding.state === 'given-up'
          ? 'Erfassen Sie diese Verkäufe vom Papier neu. Die Schritte stehen unter Cluster → Sicherungen.'
          : `Verkäufe können fehlen. Nur diese ${namesOne(finding) ? 'Kasse weiß' : 'Kassen wissen'}, was verkauft wurde. Cluster → Sicherungen sagt, wie sie zurückkommen.`,
      unanswered: 'Ob Verkäufe anderer Kassen fehlen, ließ sich nicht prüfen',
    },
    events: {
      ready: ({ figure = 0 }) =>
        figure === 0
          ? 'In den nächsten 24 Stunden beginnt keine Veranstaltung'
          : isOne(figure)
            ? 'Die Veranstaltung der nächsten 24 Stunden ist im Verkauf'
            : `Alle ${count(figure)} Veranstaltungen der nächsten 24 Stunden sind im Verkauf`,
      wrong: finding =>
        `${listed(finding)} ${namesOne(finding) ? 'beginnt bald und ist' : 'beginnen bald und sind'} nicht im Verkauf`,
      next: 'Öffnen Sie den Verkauf unter Verwaltung → Veranstaltungen.',
      unanswered: 'Die Veranstaltungen ließen sich nicht prüfen',
    },
    shift: {
      ready: ({ state, figure }) =>
        state === 'none'
          ? 'Diese Kasse nimmt Bargeld ohne Schicht an'
          : `Kassenlade ${figure} ist in dieser Kasse`,
      wrong: ({ state, figure }) =>
        state === 'numbers'
          ? paperNumbersText.due.says
          : state === 'none'
            ? 'Diese Kasse hat keine offene Schicht und nimmt kein Bargeld an'
            : `Die Schicht der Kassenlade ${figure} ist vorbei`,
      next: ({ state }) =>
        state === 'numbers' ? paperNumbersText.due.next : 'Öffnen Sie eine Schicht unter Kassenlade.',
      unanswered: 'Die Schicht dieser Kasse ließ sich nicht prüfen',
    },
    unclosed: {
      ready: () => 'Alle Schichten früherer Tage sind abgeschlossen',
      wrong: finding =>
        `Die Schicht eines früheren Tages ist nicht abgeschlossen: Kassenlade ${listed(finding)}`,
      next: 'Zählen und schließen Sie sie unter Kassenlade. Das stoppt den Verkauf nicht.',
      unanswered: 'Die früheren Schichten ließen sich nicht prüfen',
    },
    printer: {
      ready: ({ state }) =>
        state === 'none'
          ? 'Diese Kasse hat keinen Drucker: Tickets öffnen sich als Dokument'
          : 'Der Drucker ist bereit',
      wrong: ({ state = '' }) => printerStates[state] ?? 'Der Drucker druckt nicht',
      next: 'Beheben Sie das, und drucken Sie eine Testseite unter Verwaltung → Diese Kasse.',
      unanswered: 'Der Drucker antwortet nicht',
    },
    cards: {
      ready: () => 'Kartenzahlungen laufen über das Kartenterminal',
      wrong: () => 'Kartenzahlungen werden nur simuliert: Es fließt kein Geld',
      next: 'Wählen Sie vor der ersten Kartenzahlung das echte Terminal unter Verwaltung → Diese Kasse.',
      unanswered: 'Das Kartenterminal ließ sich nicht prüfen',
    },
    disk: {
      ready: ({ figure = 0 }) => `Auf diesem Computer sind ${bytes(figure)} frei`,
      wrong: ({ figure = 0, state = '' }) =>
        diskStates[state]?.says ?? `Auf diesem Computer sind nur ${bytes(figure)} frei`,
      next: ({ state = '' }) =>
        diskStates[state]?.next ??
        'Löschen oder verschieben Sie Dateien: Ein volles Laufwerk stoppt die Kasse.',
      unanswered: 'Das Laufwerk dieses Computers antwortet nicht',
    },
    values: {
      ready: () => 'Alles Gespeicherte ist lesbar',
      wrong: ({ figure = 0, state }) =>
        state === 'errors'
          ? healthText.dataErrors.says(figure)
          : `${counted(figure, 'Wert ist', 'Werte sind')} unlesbar`,
      next: ({ state }) =>
        `Ein Admin findet sie unter ${state === 'errors' ? 'Cluster → Prüfung' : 'Admin → Unlesbare Werte'}.`,
      unanswered: 'Die Werte ließen sich nicht prüfen',
    },
    mail: {
      ready: ({ state }) =>
        state === 'none' ? 'Das Haus verschickt keine E-Mails' : 'Es gibt keine verzögerten E-Mails',
      wrong: ({ state }) =>
        state === 'no-till' ? 'Keine Kasse läuft, die E-Mails sendet' : 'E-Mails müssen warten',
      next: 'Unter Verwaltung → Postausgang steht, was hilft. Das stoppt den Verkauf nicht.',
      unanswered: 'Der Postausgang ließ sich nicht prüfen',
    },
    reports: {
      ready: () => 'Die Berichte sind verfügbar',
      wrong: () => 'Die Berichte lassen sich nicht lesen',
      next: 'Öffnen Sie Berichte, und bauen Sie sie dort neu auf. Der Verkauf hängt nicht davon ab.',
      unanswered: 'Die Berichte antworten nicht',
    },
  },
}
