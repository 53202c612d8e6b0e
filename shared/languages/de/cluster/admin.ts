import type { Catalogue } from '../..'
import { count, counted } from '../format'

const atRevision = (found: string, revision: number, more: boolean) =>
  `${found} bei Revision ${revision}${more ? '; es gibt weitere' : ''}`

export const adminText: Catalogue['adminText'] = {
  pages: {
    users: 'Benutzer',
    salesQuery: 'Verkäufe abfragen',
    keyspace: 'Schlüsselraum',
    unreadable: 'Unlesbare Werte',
  },
  navigation: 'Administration',
  users: {
    title: 'Benutzer',
    intro: 'Wer sich an den Kassen dieses Hauses anmelden kann. Zum Ändern einen Namen wählen.',
    name: 'Name',
    username: 'Benutzername',
    role: 'Rolle',
    email: 'E-Mail',
    state: 'Status',
    active: 'aktiv',
    disabled: 'gesperrt',
    you: 'Sie',
    newUser: 'Neuer Benutzer',
    create: 'Benutzer anlegen',
    made: name => `${name} kann sich jetzt anmelden.`,
    roleHint: {
      cashier: 'Verkauft an der Kasse.',
      manager: 'Verkauft, gibt frei, verwaltet Veranstaltungen und sieht Berichte.',
      admin: 'Darf alles.',
    },
    again: 'Erneut versuchen',
    change: name => `${name} ändern`,
    maySignIn: 'Darf sich anmelden',
    disabledHint: 'Wird sofort an jeder Kasse abgemeldet. Der Name bleibt bei den Verkäufen stehen.',
    secrets: { password: 'Neues Passwort', pin: 'Neue PIN', keep: 'Leer lassen, um nichts zu ändern.' },
    ownRights:
      'Nur ein anderer Admin kann Ihre Rolle ändern oder Sie sperren. Passwort und PIN finden Sie im Menü mit Ihrem Namen.',
    save: 'Speichern',
    saved: 'Gespeichert. Es gilt schon an jeder Kasse.',
  },
  salesQuery: {
    title: 'Verkäufe abfragen',
    intro:
      'Fragen Sie die Kopie aller Verkäufe mit SQL ab, ohne etwas zu ändern. Beträge stehen in der kleinsten Einheit, etwa Cent.',
    question: 'Abfrage',
    example: `SELECT event, sum(quantity) AS tickets, sum(paid_minor) / 100 AS bezahlt
FROM sales
GROUP BY event
ORDER BY bezahlt DESC`,
    examples: 'Gespeicherte Beispiele',
    exampleNames: {
      purchases: 'Käufe einer Person',
      revenue: 'Umsatz nach Art',
      buy: 'Erhältliche Karten',
      search: 'Suche mit Filtern',
    },
    run: 'Ausführen',
    answer: 'Ergebnis',
    rows: (rows, more, revision) => atRevision(counted(rows, 'Zeile', 'Zeilen'), revision, more),
    none: 'Das Ergebnis hat keine Zeilen.',
    schema: 'Was Sie abfragen können',
    tables: 'Tabellen und ihre Spalten',
  },
  keyspace: {
    title: 'Schlüsselraum',
    intro: 'Alles im Cluster, nur zum Lesen. Schlüssel erscheinen ohne Namensraum, Passwort-Hashes nie.',
    kind: 'Lesen',
    kinds: { prefix: 'Präfix', get: 'Schlüssel', range: 'Bereich' },
    prefix: 'Schlüssel beginnt mit',
    key: 'Schlüssel',
    from: 'Ab Schlüssel',
    to: 'Bis vor',
    revision: 'Bei Revision',
    revisionHint: 'neueste',
    limit: 'Höchstens',
    run: 'Lesen',
    asJson: 'JSON für den Befehl „query“:',
    copy: 'Kopieren',
    copied: 'Kopiert',
    shortcuts: 'Häufige Präfixe',
    result: (rows, revision, more) => atRevision(`${count(rows)} Schlüssel`, revision, more),
    nothing: revision => `Bei Revision ${revision} passt kein Schlüssel.`,
    notRun: 'Wählen Sie, was Sie lesen möchten. Das Ergebnis zeigt den Cluster bei einer Revision.',
    columns: { key: 'Schlüssel', revision: 'Revision', value: 'Wert' },
    details: 'Wert',
    history: (created, modified) =>
      `Angelegt bei Revision ${created}${created === modified ? '' : `, geändert bei ${modified}`}`,
    keyMissing: 'Geben Sie einen Schlüssel ein.',
    toMissing: 'Geben Sie das Ende des Bereichs ein.',
    revisionWrong: 'Geben Sie eine ganze Zahl ab 1 ein.',
  },
  unreadable: {
    title: 'Unlesbare Werte',
    intro:
      'Werte im Cluster, die diese Kasse nicht versteht. Sie bleiben unverändert, und nichts anderes ist betroffen.',
    none: 'Jeder Wert im Cluster ist lesbar.',
    caption: 'Werte, die sich nicht lesen lassen',
    columns: {
      key: 'Schlüssel',
      problem: 'Problem',
      detail: 'Einzelheit',
      revision: 'Revision',
      action: 'Aktion',
    },
    look: 'Wert zeigen',
    problems: {
      'not-json': 'kein JSON',
      'wrong-shape': 'falsche Form',
      'newer-version': 'neuere Version',
      'unknown-key': 'unbekannter Schlüssel',
    },
    noSuchKind: 'keine Schlüsselart heißt so',
    hints: {
      'not-json': 'Ein anderes Programm hat ihn geschrieben.',
      'wrong-shape': 'Ein Feld fehlt oder hat den falschen Typ.',
      'newer-version': 'Eine neuere Version hat ihn geschrieben. Aktualisieren Sie diese Kasse.',
      'unknown-key': 'Dieses Programm nutzt keine solchen Schlüssel.',
    },
  },
}
