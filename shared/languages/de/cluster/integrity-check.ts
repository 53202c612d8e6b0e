import type { Catalogue } from '../..'
import { count, counted, decimal, formatMoney, listOf } from '../format'

export const integrityCheckText: Catalogue['integrityCheckText'] = {
  title: 'Prüfung',
  intro: 'Prüft alle Daten im Cluster: kein Platz doppelt verkauft, kein Verkauf verloren.',
  begin: 'Jetzt prüfen',
  stop: 'Anhalten',
  never: 'An dieser Kasse wurde noch nichts geprüft',
  neverBody:
    'Die Prüfung liest den ganzen Cluster zu einem Zeitpunkt, vergleicht Platz für Platz und Cent für Cent und fragt jede Kasse, was sie anzeigt. Sie können weiter verkaufen.',
  well: 'Alles ist in Ordnung',
  wellButGaps: 'In Ordnung, bis auf die Lücken einer Wiederherstellung',
  unasked: 'Die Daten sind in Ordnung, doch die Kassen wurden nicht gefragt',
  unheard: tills =>
    `Die Daten sind in Ordnung, doch ${counted(tills, 'Kasse hat', 'Kassen haben')} nicht geantwortet`,
  wrong: found => `${counted(found, 'Punkt ist', 'Punkte sind')} nicht in Ordnung`,
  halfFilled:
    'Der Befehl „populate“ ist nicht fertig, seine letzten Aufträge sind halb geschrieben. Lassen Sie ihn zu Ende oder erneut laufen, und prüfen Sie dann wieder.',
  when: (at, { revision, seconds, counts }) =>
    `${at} · Revision ${revision} · ${count(counts.keys)} Schlüssel in ${decimal(seconds, 1)} s`,
  asking: 'Jede Kasse wird nach ihrer Anzeige gefragt',
  reading: (done, total) => `${count(done)} von ${count(total)} Schlüsseln gelesen`,
  comparing: 'Vergleich läuft',
  failed: {
    'no-answer': {
      title: 'Der Cluster hat nicht geantwortet; nichts wurde geprüft',
      next: 'Sehen Sie unter Zustand nach, welche Knoten antworten, und versuchen Sie es erneut.',
    },
    ended: {
      title: 'Die Prüfung wurde unterbrochen',
      next: 'Versuchen Sie es erneut. Passiert es wieder, fehlt diesem Computer Arbeitsspeicher: Nutzen Sie eine andere Kasse.',
    },
  },
  checked: 'Was geprüft wurde',
  topics: {
    places: {
      holds: ({ counts }) => `${counted(counts.claims, 'Platz ist', 'Plätze sind')} belegt, jeder nur einmal`,
      wrong: found => `${counted(found, 'belegter Platz ist', 'belegte Plätze sind')} nicht in Ordnung`,
      next: 'Verkaufen Sie diese Plätze nicht. Öffnen Sie die Aufträge, und tauschen Sie den Platz eines Kunden um.',
    },
    orders: {
      holds: ({ counts }) => `${counted(counts.orders, 'Auftrag', 'Aufträge')}, jeder mit all seinen Plätzen`,
      wrong: found => `${counted(found, 'verkaufter Platz ist', 'verkaufte Plätze sind')} frei verkäuflich`,
      next: 'Öffnen Sie den Auftrag, und tauschen Sie den Platz um, bevor ihn jemand anderes kauft.',
    },
    money: {
      holds: ({ kept }) => {
        const sums = Object.entries(kept).map(([currency, minor]) => formatMoney(minor, currency))
        return sums.length > 0
          ? `Die Beträge stimmen und ergeben ${listOf(sums)}`
          : 'Es wurde noch nichts eingenommen'
      },
      wrong: found => `Die Beträge stimmen an ${counted(found, 'Stelle', 'Stellen')} nicht`,
      next: 'Öffnen Sie den Auftrag, und vergleichen Sie ihn mit den Belegen der Kasse und des Kartenterminals.',
    },
    numbers: {
      holds: ({ counts }) =>
        `${counted(counts.numbers, 'Nummer', 'Nummern')} für Aufträge, Belege und Rechnungen, keine doppelt, keine fehlt ohne Grund`,
      wrong: found =>
        `${counted(found, 'fehlende oder doppelte Nummer', 'fehlende oder doppelte Nummern')} bei Aufträgen, Belegen oder Rechnungen`,
      next: 'Notieren Sie sie samt Revision für die Buchhaltung: Eine Lücke in den Belegen muss erklärt werden.',
    },
    trail: {
      holds: ({ counts }) =>
        `${counted(counts.records, 'Eintrag', 'Einträge')} im Protokoll, keiner fehlt, keiner nachträglich geändert`,
      wrong: found =>
        `${counted(found, 'Protokolleintrag fehlt oder wurde', 'Protokolleinträge fehlen oder wurden')} geändert`,
      next: 'Ein anderes Programm hat in den Cluster geschrieben. Klären Sie, wer die Knoten erreichen kann.',
    },
    customers: {
      holds: ({ counts }) =>
        `${counted(counts.purchases, 'Kauf', 'Käufe')}, jeder bei seinem Kunden zu finden`,
      wrong: found => `${counted(found, 'Eintrag', 'Einträge')} zu Kunden oder Personal nicht in Ordnung`,
      next: 'Die Verkäufe selbst sind sicher. Suchen Sie diese Aufträge vorerst über ihre Nummer.',
    },
    baskets: {
      holds: ({ counts }) =>
        counts.baskets === 0
          ? 'Kein Warenkorb ist offen'
          : `${counted(counts.baskets, 'offener Warenkorb', 'offene Warenkörbe')}, nur für begrenzte Zeit gehalten`,
      wrong: found => `${counted(found, 'Warenkorb würde', 'Warenkörbe würden')} Plätze für immer halten`,
      next: 'Starten Sie die Kasse neu, die der Schlüssel nennt: Sie gibt ihre Plätze dann frei.',
    },
    values: {
      holds: ({ counts }) => `${counted(counts.keys, 'Wert', 'Werte')} im Cluster, alle lesbar`,
      wrong: found => `${counted(found, 'Wert ist', 'Werte sind')} für diese Kasse unbrauchbar`,
      next: 'Sehen Sie sich den Wert an. Stammt er von einer neueren Version, aktualisieren Sie diese Kasse.',
    },
    terminals: {
      holds: ({ terminals }) =>
        !terminals?.same.length
          ? 'Keine Kasse hat geantwortet'
          : `${counted(terminals.same.length, 'Kasse zeigt', 'Kassen zeigen')} genau den Stand des Clusters`,
      wrong: () => 'Eine Kasse zeigt andere Plätze als belegt',
      next: 'Starten Sie diese Kasse vor dem nächsten Verkauf neu: Sie lädt dann alles neu.',
    },
  },
  next: 'Was zu tun ist',
  openOrder: 'Auftrag öffnen',
  look: key => `${key} ansehen`,
  more: more => `und ${count(more)} weitere`,
  tills: 'Kassen',
  tillsHint:
    'Zeigte jede dieselben Plätze als belegt? Eine Kasse, die selbstständig verkauft, wird mit der Kasse geprüft, auf deren Computer sie läuft.',
  unaskedWhy: 'Der Speicher des Hauses ist voll. Schaffen Sie unter Zustand Platz, und prüfen Sie erneut.',
  noTills: 'Keine Kasse lief.',
  till: { same: 'ja', differ: 'nein', silent: 'keine Antwort' },
  silentNext: 'Eine Kasse ohne Antwort hängt oder hat kein Netzwerk. Das ist kein Fehler in den Daten.',
}
