import type { Catalogue } from '../..'
import { bytes, count, counted, isOne, seats } from '../format'
import { placeText } from './places'
import { planText } from './plan'

type PlanFileTexts = Catalogue['planFilesText']

const rows = (n: number) => counted(n, 'Reihe', 'Reihen')
const lines = (n: number) => counted(n, 'Zeile', 'Zeilen')
const sections = (n: number) => counted(n, 'Block', 'Blöcke')
const inSections = (n: number) => counted(n, 'Block', 'Blöcken')
const inRanges = (n: number) => counted(n, 'Abschnitt', 'Abschnitten')
const have = (n: number) => (isOne(n) ? 'hat' : 'haben')
const are = (n: number) => (isOne(n) ? 'ist' : 'sind')
const stand = (n: number) => (isOne(n) ? 'steht' : 'stehen')
const mendLater = 'So lassen; ich ändere es im Editor'
const onlyThePlan = 'Prüfen Sie, ob es die Datei mit dem Plan ist, und speichern Sie darin nur den Plan.'

const questions: PlanFileTexts['questions'] = {
  sheets: {
    ask: n => `Die Arbeitsmappe hat ${counted(n, 'Blatt', 'Blätter')} mit Plätzen. Sind sie ein Saal?`,
    answers: { all: 'Ja, alle lesen', first: 'Nein, nur das erste lesen' },
  },
  'unread-columns': {
    ask: n => `${counted(n, 'Spalte', 'Spalten')} ${have(n)} eine unbekannte Überschrift.`,
    answers: { ignore: 'Nicht gelesen. Die Vorlage zeigt die üblichen Überschriften.' },
  },
  'unread-text': {
    ask: n => `${counted(n, 'Text', 'Texte')} der Datei ${are(n)} nicht im Plan.`,
    answers: { ignore: 'Nicht gelesen. Ergänzen Sie Wichtiges im Editor.' },
  },
  kind: {
    ask: (n, about) =>
      `${seats(n)} ${are(n)} ${about ? `mit „${about}“` : 'noch anders'} gekennzeichnet. Was bedeutet das?`,
    answers: {
      open: 'Noch nicht beantwortet',
      ...planText.kinds,
      house: 'Hausplatz',
      zone: 'Eine Preiszone',
      'no-seat': 'Kein Platz; weglassen',
    },
  },
  'odd-labels': {
    ask: n => `${seats(n)} ${have(n)} eine ungewöhnliche Nummer. Soll sie so gedruckt werden?`,
    answers: { reject: 'Nein, das ist ein Fehler', keep: 'Ja, wie geschrieben' },
  },
  spellings: {
    ask: n =>
      `${counted(n, 'Name oder Preis', 'Namen oder Preise')} ${are(n)} verschieden geschrieben. Ist dasselbe gemeint?`,
    answers: { same: 'Ja, die erste Schreibweise gilt', different: 'Nein, getrennt halten' },
  },
  'row-order': {
    ask: n =>
      `Die Datei nennt die Reihen von ${inSections(n)} in eigener Folge. Wie liegen sie, von der Bühne aus?`,
    answers: { counted: 'Wie gezählt: A bis Z, dann AA; 2 vor 10', file: 'Wie in der Datei' },
  },
  blanks: {
    ask: n => `${lines(n)} ${have(n)} keinen Block oder keine Reihe. Gilt die Zeile darüber?`,
    answers: { above: 'Ja, wie in der Zeile darüber', reject: 'Nein, weglassen' },
  },
  standing: {
    ask: n => `${lines(n)} ${have(n)} eine Anzahl, aber keine Reihe. Sind das Stehplätze?`,
    answers: {
      standing: 'Ja, Stehplätze',
      seats: 'Nein, Sitzplätze wie in einer Loge',
      reject: 'Nein, weglassen',
    },
  },
  'odd-only': {
    ask: n =>
      `In ${inRanges(n)} reicht die Anzahl nur für die Hälfte der Platznummern. Ist jede zweite Nummer gemeint?`,
    answers: { 'every-other': 'Ja, jede zweite Nummer', all: 'Nein, jede Nummer' },
  },
  'maybe-odd': {
    ask: n =>
      `In ${inRanges(n)} sind beide Enden ungerade oder beide gerade. Welche Nummern liegen dazwischen?`,
    answers: { all: 'Jede Nummer', 'every-other': 'Jede zweite Nummer' },
  },
  positions: {
    ask: () => 'Von wo aus misst die Datei die Lage eines Platzes?',
    answers: { nested: 'Von seiner Reihe', absolute: 'Von der Ecke des Plans' },
  },
  taken: {
    ask: n => `${seats(n)} ${are(n)} als belegt markiert. In jeder Vorstellung sperren?`,
    answers: { free: 'Nein, verkaufen', held: 'Ja, als Hausplätze' },
  },
  ids: {
    ask: n => `Die Namen von ${counted(n, 'Kreis', 'Kreisen')} sehen aus wie Reihe und Nummer. Stimmt das?`,
    answers: { ids: 'Ja, übernehmen', positions: 'Nein, nach der Lage nummerieren' },
  },
  front: {
    ask: () => 'Die Zeichnung zeigt keine Bühne. Wo ist die erste Reihe?',
    answers: { top: 'Oben', bottom: 'Unten' },
  },
  lettering: {
    ask: n => `${rows(n)} ${have(n)} keine Beschriftung. Wie heißen die Reihen, von vorn?`,
    answers: { letters: 'A, B, C…', 'without-i-o': 'A, B, C… ohne I und O', numbers: '1, 2, 3…' },
  },
  numbering: {
    ask: n => `Wie laufen die Nummern in ${rows(n)}, so wie der Plan sie zeigt?`,
    answers: {
      'from-left': 'Von links: 1 2 3 4',
      'from-right': 'Von rechts: 4 3 2 1',
      'odd-left': 'Ungerade links: 3 1 2 4',
      'odd-right': 'Ungerade rechts: 4 2 1 3',
    },
  },
  gaps: {
    ask: n => `In ${rows(n)} fehlen Nummern. Ist dort eine Lücke zwischen den Plätzen?`,
    answers: { leave: 'Ja, sie sind keine Nachbarn', close: 'Nein, sie stehen nebeneinander' },
  },
  colours: {
    ask: n => `Die Plätze haben ${counted(n, 'Farbe', 'Farben')}. Sind das Preiszonen?`,
    answers: { zones: 'Ja, eine Preiszone je Farbe', ignore: 'Nein' },
  },
  'shared-name': {
    ask: n =>
      `Der Name von ${inSections(n)} kommt auf mehreren Ebenen oder in mehreren Kategorien vor. Sind es verschiedene Blöcke?`,
    answers: { apart: 'Ja, getrennt halten', together: 'Nein, es ist ein Block' },
  },
  twice: {
    ask: n => `${seats(n)} ${stand(n)} doppelt in der Datei.`,
    answers: { once: 'Jeden Platz einmal übernehmen', keep: mendLater },
  },
  'same-label': {
    ask: n => `${seats(n)} ${have(n)} Reihe und Nummer eines anderen Platzes, aber eine andere Lage.`,
    answers: {
      keep: mendLater,
      letter: 'Buchstaben anhängen: 12 und 12a',
      once: 'Nur den ersten übernehmen',
    },
  },
  'sections-overlap': {
    ask: n => `${sections(n)} sind übereinander gezeichnet.`,
    answers: { apart: 'Auseinanderrücken', keep: mendLater },
  },
  'same-spot': {
    ask: n => `${seats(n)} ${stand(n)} an der Stelle eines anderen Platzes.`,
    answers: {
      apart: 'An die nächste freie Stelle rücken',
      once: 'Nur den ersten übernehmen',
      keep: mendLater,
    },
  },
  'unknown-zone': {
    ask: n => `${seats(n)} ${have(n)} eine Preiszone, die die Datei nicht aufführt.`,
    answers: { add: 'Preiszone anlegen', none: mendLater },
  },
  'no-zone': {
    ask: n => `${seats(n)} ${have(n)} keine Preiszone.`,
    answers: {
      'one-zone': 'Eine Preiszone für alle',
      'by-section': 'Eine Preiszone je Block',
      none: mendLater,
    },
  },
  kinds: {
    ask: n =>
      `Bei ${counted(n, 'Platz', 'Plätzen')} nennt die Kategorie Rollstuhl, Begleitung oder Sicht. So kennzeichnen?`,
    answers: { read: 'Ja, kennzeichnen', ignore: 'Nein, es sind normale Plätze' },
  },
  'lone-companion': {
    ask: n => `${counted(n, 'Begleitplatz', 'Begleitplätze')} ${have(n)} keinen Rollstuhlplatz in der Nähe.`,
    answers: { seat: 'Als normale Plätze verkaufen', keep: mendLater },
  },
  'new-ids': {
    ask: n => `${seats(n)} ${have(n)} eine Kennung, die zu lang ist oder doppelt vorkommt.`,
    answers: { new: 'Sie bekommen neue Kennungen.' },
  },
  split: {
    ask: n => `${sections(n)} ${have(n)} mehr Plätze, als ein Block haben kann.`,
    answers: { split: 'Zwischen Reihen teilen', keep: mendLater },
  },
}

const rejections: PlanFileTexts['rejections'] = {
  'no-row': value => `„${value}“ hat keine Reihe.`,
  'no-seat': value => `„${value}“ hat keine Platznummer.`,
  'no-section': value => `Keine Zeile beschreibt den Block „${value}“.`,
  'no-position': value => (value ? `„${value}“ ist keine Lage.` : 'Die Lage fehlt.'),
  'too-long': value => `„${value}“ ist zu lang.`,
  'not-a-number': value => `„${value}“ ist keine ganze Zahl.`,
  date: value => `„${value}“ ist ein Datum. Formatieren Sie die Spalte als Text und tippen Sie den Wert neu.`,
  quantity: value => `Die Anzahl passt nicht zu den Nummern (${value}).`,
  'bad-value': value => `„${value}“ ist kein möglicher Wert.`,
  'not-a-seat': value => `„${value}“ steht zwischen den Plätzen, sieht aber anders aus als sie.`,
  'far-away': value => `„${value}“ liegt weit außerhalb des Saals.`,
  sheet: value => `Das Blatt „${value}“ wurde nicht gelesen.`,
  'left-out': value => `${value} entfällt wegen Ihrer Antwort.`,
}

const unreadable: PlanFileTexts['unreadable'] = {
  empty: () => ({ what: 'Die Datei ist leer.', next: 'Speichern Sie sie neu oder wählen Sie eine andere.' }),
  'too-large': most => ({ what: `Die Datei ist größer als ${bytes(most)}.`, next: onlyThePlan }),
  'unpacks-too-large': most => ({
    what: `Die Datei ist entpackt größer als ${bytes(most)}.`,
    next: onlyThePlan,
  }),
  picture: () => ({
    what: 'Das ist ein Bild; daraus lassen sich keine Plätze lesen.',
    next: 'Legen Sie es im Editor unter den Plan und zeichnen Sie es nach.',
  }),
  pdf: () => ({
    what: 'Das ist ein PDF; daraus lassen sich keine Plätze lesen.',
    next: 'Bitten Sie um die Zeichnung als SVG, oder zeichnen Sie im Editor ein Bild davon nach.',
  }),
  archive: () => ({
    what: 'Das ist ein Archiv mit mehreren Dateien.',
    next: 'Entpacken Sie es, und wählen Sie die Datei des Plans.',
  }),
  'old-workbook': () => ({
    what: 'Das ist eine alte oder passwortgeschützte Office-Datei.',
    next: 'Speichern Sie sie als .xlsx ohne Passwort oder als CSV.',
  }),
  broken: line => ({
    what: line
      ? `Die Datei ist in Zeile ${count(line)} beschädigt.`
      : 'Die Datei ist beschädigt oder unvollständig.',
    next: 'Speichern oder laden Sie sie noch einmal.',
  }),
  'open-quote': line => ({
    what: `Ein Anführungszeichen in Zeile ${count(line)} wird nicht geschlossen.`,
    next: 'Entfernen oder schließen Sie es und versuchen Sie es noch einmal.',
  }),
  'no-plan': () => ({
    what: 'In dieser Datei wurden keine Plätze gefunden.',
    next: 'Eine Liste braucht Überschriften wie Block, Reihe, Platz. Eine Zeichnung braucht eine Zelle je Platz.',
  }),
  'no-circles': () => ({
    what: 'In dieser Zeichnung wurden keine Plätze gefunden.',
    next: 'Zeichnen Sie einen Kreis je Platz und speichern Sie wieder als SVG.',
  }),
  'too-many-seats': most => ({ what: `Die Datei hat mehr als ${seats(most)}.`, next: onlyThePlan }),
  'too-many-zones': most => ({
    what: `Die Datei hat mehr als ${count(most)} Preiszonen.`,
    next: 'Prüfen Sie die Spalte mit der Preiszone oder Kategorie.',
  }),
}

export const planFilesText: PlanFileTexts = {
  names: {
    section: 'Saal',
    zone: 'Standard',
    category: 'Kategorie',
    stage: planText.stage,
    colours: {
      red: 'rot',
      orange: 'orange',
      yellow: 'gelb',
      green: 'grün',
      blue: 'blau',
      purple: 'lila',
      grey: 'grau',
      white: 'weiß',
    },
    rowAt: placeText.row,
    seatAt: planText.seatAt,
  },
  questions,
  rejections,
  unreadable,
  cannotOpen: {
    what: 'Die Datei ließ sich nicht öffnen.',
    next: 'Wählen Sie eine Datei, keinen Ordner, und versuchen Sie es noch einmal.',
  },
  forms: {
    own: 'Exportierter Plan',
    pretix: 'Saalplan von pretix',
    list: 'Liste der Plätze',
    drawing: 'Zeichnung in Zellen',
    svg: 'SVG-Zeichnung',
  },
  title: 'Plan importieren',
  invitation: 'Ziehen Sie eine Datei hierher oder fügen Sie Zellen aus einer Tabelle ein',
  nothingChanges: 'Sie sehen den Plan, bevor sich etwas ändert.',
  choose: 'Datei wählen',
  chooseAnother: 'Andere Datei',
  pasted: 'Eingefügte Zellen',
  kinds: {
    list: {
      name: 'Eine Liste',
      how: 'Eine Zeile je Platz, Reihe oder Abschnitt. CSV, Excel oder OpenDocument.',
    },
    drawing: { name: 'Eine Zeichnung in Zellen', how: 'Eine Zelle je Platz. Leere Zellen sind Gänge.' },
    svg: { name: 'Eine SVG-Zeichnung', how: 'Ein Kreis je Platz.' },
    pretix: { name: 'Ein Plan von pretix', how: 'Die JSON-Datei aus dessen Saalplan-Editor.' },
  },
  template: 'Vorlage speichern',
  found: (seatCount, sectionCount) => `${seats(seatCount)} in ${inSections(sectionCount)}`,
  standing: n => counted(n, 'Stehplatz', 'Stehplätze'),
  compared: (kept, added, gone) =>
    `Vom jetzigen Plan ${isOne(kept) ? 'bleibt' : 'bleiben'} ${seats(kept)}, ${count(gone)} ${isOne(gone) ? 'entfällt' : 'entfallen'}; ${count(added)} ${are(added)} neu.`,
  unanswered: n => `${counted(n, 'Frage braucht', 'Fragen brauchen')} eine Antwort.`,
  unread: n => `${counted(n, 'Teil', 'Teile')} der Datei ${are(n)} nicht gelesen.`,
  noQuestions: 'Die Datei lässt keine Fragen offen.',
  examples: (examples, isAll) => examples.join(' · ') + (isAll ? '' : ' …'),
  rejected: n => `${count(n)} nicht übernommen`,
  inLine: (line, what) => (line ? `Zeile ${line}: ${what}` : what),
  more: n => `und ${count(n)} weitere`,
  take: 'Plan übernehmen',
  cancel: 'Abbrechen',
  export: 'Export',
  asCsv: { name: 'CSV', how: 'Alles; kommt unverändert zurück' },
  asPretix: { name: 'JSON für pretix', how: 'Ohne Türen, Ebenen, Sperren und Rollstuhlplätze bei Bedarf' },
}
