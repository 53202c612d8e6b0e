import type { Catalogue } from '../..'
import { count, isOne } from '../format'

const missing = (sales: number) =>
  isOne(sales)
    ? 'fehlt der letzte Verkauf dieser Kasse'
    : `fehlen die letzten ${count(sales)} Verkäufe dieser Kasse`

export const rescueText: Catalogue['rescueText'] = {
  title: 'Die Knoten auf diesem Computer starten nicht',
  missing: 'Auf diesem Computer fehlen Daten',
  gone: 'Die Daten dieses Hauses sind von diesem Computer verschwunden',
  intro:
    'Bis das behoben ist, ist kein Verkauf möglich. Versuchen Sie dies der Reihe nach. Daten werden nie gelöscht.',
  why: 'Was die Knoten melden',
  nodes: {
    title: 'Was die Knoten haben',
    node: 'Knoten',
    has: 'Seine Daten',
    data: { none: 'Keine Daten', older: 'Eine ältere Kopie', another: 'Die Daten eines anderen Knotens' },
    sales: lacks =>
      lacks === undefined
        ? 'Hat Daten'
        : lacks === 0
          ? 'Hat jeden Verkauf dieser Kasse'
          : `Es ${missing(lacks)}`,
    written: at => `Zuletzt geschrieben ${at}`,
  },
  again: {
    title: '1. Erneut starten',
    about:
      'Hilft, wenn der Computer ausgelastet war, ein volles Laufwerk wieder Platz hat oder ein Laufwerk nicht verbunden war.',
    go: 'Erneut starten',
  },
  rebuild: {
    title: node => `2. Mit ${node} fortfahren`,
    about: lacks =>
      lacks === 0
        ? 'Er hat jeden Verkauf dieser Kasse. Die anderen Knoten kopieren seine Daten.'
        : `Die anderen Knoten kopieren seine Daten. Ihm ${lacks === undefined ? 'fehlen Verkäufe, die er nie erhielt' : missing(lacks)}. Das Fehlende wird aus den Journalen der Kassen zurückgeholt.`,
    busy: 'Die Daten jedes Knotens werden geprüft. Das kann einige Minuten dauern.',
    go: 'Knoten neu aufbauen',
  },
  restore: {
    title: number => `${number}. Sicherung einspielen`,
    about:
      'Wenn kein Knoten brauchbare Daten hat. Sie sehen vorher, was der Sicherung fehlt und wie viel davon zurückkommt.',
    go: 'Sicherung wählen…',
  },
  anew: {
    open: 'Stattdessen ein leeres Haus beginnen…',
    title: 'Leeres Haus beginnen',
    about:
      'Für einen Computer, der ein anderes Haus bekommt. Das alte Haus wird samt Sicherungen in einen eigenen Ordner im Datenordner verschoben.',
    busy: 'Das alte Haus wird verschoben.',
    go: 'Leeres Haus beginnen',
  },
}
