import type { Catalogue } from '../..'
import { counted, listOf } from '../format'

const daysText = (days: number) => counted(Math.abs(days), 'Tag', 'Tage')

export const runsText: Catalogue['runsText'] = {
  none: { title: 'Es gibt noch keine Produktion', body: 'Legen Sie zuerst eine an.' },
  unknown: { title: 'Diese Produktion gibt es nicht mehr', body: 'Wählen Sie oben eine andere.' },
  nothingSold: { title: 'Noch ist kein Ticket verkauft', body: 'Ein Verkauf erscheint hier sofort.' },
  figure: 'Kennzahl',
  ofPotential: share => `${share} des Potenzials`,
  onDates: dates => `${counted(dates, 'Termin', 'Termine')} zum Höchstpreis`,
  ofPlaces: (share, places) => `${share} von ${counted(places, 'Platz', 'Plätzen')}`,
  withoutComps: comps =>
    comps > 0 ? `ohne ${counted(comps, 'Gratisticket', 'Gratistickets')}` : 'je Ticket',
  pace: {
    day: days => (days === 0 ? 'Premiere' : `${daysText(days)} ${days > 0 ? 'davor' : 'danach'}`),
    point: days =>
      days === 0 ? 'Zur Premiere' : `${daysText(days)} ${days > 0 ? 'vor' : 'nach'} der Premiere`,
    standing: {
      ahead: (now, then) => `vorn, mit ${now} Auslastung gegenüber ${then}`,
      behind: (now, then) => `zurück, mit ${now} Auslastung gegenüber ${then}`,
      even: (now, then) => `etwa gleichauf, mit ${now} Auslastung gegenüber ${then}`,
    },
    totals: (figure, now, then) => `${figure}: ${now} gegenüber ${then}.`,
    against: 'gegen',
    noComparison: 'Kein Vergleich',
    noneAlike: 'Keine frühere Produktion hat diesen Namen oder diese Art. Wählen Sie eine zum Vergleich.',
    isFirst: 'Keine frühere Produktion hat Tickets verkauft, daher gibt es keinen Vergleich.',
    otherCurrency: currency => `Die andere wurde in ${currency} verkauft, daher wird kein Geld verglichen.`,
  },
  demand: {
    overall: share => `Die Produktion ist zu ${share} verkauft.`,
    over: share => `Die Produktion ist vorbei und war zu ${share} verkauft. Für das nächste Mal:`,
    full: 'Bei so wenigen freien Plätzen sind vielleicht überall höhere Preise möglich.',
    strong: (names, share) =>
      `${listOf(names)} ${names.length > 1 ? 'liegen' : 'liegt'} mit ${share} weit vorn; vielleicht ist ein höherer Preis möglich.`,
    weak: (names, share) =>
      `${listOf(names)} ${names.length > 1 ? 'liegen' : 'liegt'} mit ${share} zurück; ein niedrigerer Preis kann helfen.`,
    even: 'Nichts liegt hier weit vorn oder zurück.',
    early: 'Für ein Urteil über die Preise ist zu wenig verkauft.',
  },
}
