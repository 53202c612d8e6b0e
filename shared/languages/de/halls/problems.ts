import type { Catalogue } from '../..'
import { count, counted, isOne, seats } from '../format'

const have = (n: number) => (isOne(n) ? 'hat' : 'haben')
const first = (of: { count: number; where: string }) => `${isOne(of.count) ? ':' : ', etwa'} ${of.where}.`

export const planProblemsText: Catalogue['planProblemsText'] = {
  check: 'Was am Plan nicht stimmt',
  isFine: n => `${seats(n)}. Alles in Ordnung.`,
  problems: {
    empty: () => 'Der Plan hat noch keine Plätze.',
    'too-many-seats': of => `Der Plan hat ${seats(of.count)}; höchstens ${count(of.limit)} sind möglich.`,
    'too-many-areas': of =>
      `Der Plan hat ${count(of.count)} Bereiche; höchstens ${count(of.limit)} sind möglich.`,
    'section-too-large': of =>
      `${of.where} hat ${seats(of.count)}. Teilen Sie den Block in Blöcke mit höchstens ${count(of.limit)}.`,
    'doubled-id': of =>
      `${count(of.count)} Plätze oder Bereiche teilen sich Kennungen. Importieren Sie die Datei ohne Kennungen.`,
    'doubled-name': of => `${count(of.count)} Bereiche heißen ${of.where}.`,
    'doubled-label': of => `${seats(of.count)} sind gleich beschriftet${first(of)}`,
    'same-spot': of => `${seats(of.count)} liegen übereinander${first(of)}`,
    'no-zone': of => `${seats(of.count)} ${have(of.count)} keine Preiszone${first(of)}`,
    'no-wheelchair': of =>
      `${counted(of.count, 'Begleitplatz', 'Begleitplätze')} ${have(of.count)} keinen Rollstuhlplatz${first(of)}`,
    'too-many-held': of => `${seats(of.count)} sind gesperrt; höchstens ${count(of.limit)} sind möglich.`,
    'held-twice': of =>
      `Sperren Sie einen Rollstuhlplatz oder die Plätze, die er ersetzt, nicht beides: ${of.where}.`,
    'over-capacity': of => `${seats(of.count)}, aber der Saal ist für ${count(of.limit)} zugelassen.`,
    'no-companion': of =>
      `${counted(of.count, 'Rollstuhlplatz', 'Rollstuhlplätze')} ${have(of.count)} keinen Begleitplatz${first(of)}`,
  },
}
