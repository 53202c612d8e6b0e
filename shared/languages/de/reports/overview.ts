import type { Catalogue } from '../..'
import { count } from '../format'

export const reportPeriodText: Catalogue['reportPeriodText'] = {
  period: 'Zeitraum',
  periods: {
    today: 'Heute',
    yesterday: 'Gestern',
    week: 'Diese Woche',
    'last-week': 'Letzte Woche',
    '28-days': 'Letzte 28 Tage',
    month: 'Dieser Monat',
    'last-month': 'Letzter Monat',
    quarter: 'Dieses Quartal',
    'last-quarter': 'Letztes Quartal',
    season: 'Diese Spielzeit',
    year: 'Dieses Jahr',
    'last-year': 'Letztes Jahr',
    everything: 'Alles',
  },
  ownDays: 'Eigene Tage',
  from: 'Erster Tag',
  until: 'Letzter Tag',
  upTo: (days, time) => `${days}, bis ${time} Uhr`,
}

export const overviewText: Catalogue['overviewText'] = {
  comparison: 'Vergleich',
  baselines: { 'last-year': 'gegenüber Vorjahr', previous: 'gegenüber Vorperiode' },
  figures: {
    label: 'Kennzahlen',
    against: value => `zuvor ${value}`,
    due: amount => `${amount} noch für Tickets zu erstatten`,
    wasDue: amount => `${amount} weniger für Tickets zu erstatten`,
    advance: 'Eingenommen für alle kommenden Vorstellungen',
    wholeVenue: 'ganzes Haus',
    receivables: 'Forderungen',
    overdue: amount => `${amount} überfällig`,
    noneOverdue: 'Nichts ist überfällig',
    whoOwes: 'Offene Posten ansehen',
  },
  upcoming: {
    title: 'Die nächsten sechs Wochen, schwächste zuerst',
    none: 'In den nächsten sechs Wochen gibt es keine Vorstellungen.',
    behind: performances => `${performances === 0 ? 'Keine' : count(performances)} im Rückstand`,
    uncompared: performances => `${count(performances)} ohne Vergleich`,
    gap: points =>
      points === 0
        ? 'Gleichauf'
        : `${points < 0 ? '−' : '+'}${Math.abs(points)} ${Math.abs(points) === 1 ? 'Punkt' : 'Punkte'}`,
    pointsBehind: points => `${points} Punkte zurück`,
    gapMeaning: points =>
      `Die Auslastung abzüglich der Auslastung, die die entsprechende Vorstellung der früheren Produktion gleich viele Tage vorher hatte. Ab ${points} Prozentpunkten wird ein Rückstand markiert.`,
    earlier: share => `${share} bei `,
    tooEarly: 'Zu früh für ',
    isFirst: 'Keine frühere Produktion',
    choose: 'Produktion wählen',
    compare: production => `${production} vergleichen mit`,
    against: 'Frühere Produktion',
    noComparison: 'Kein Vergleich',
    remembered:
      'Ihre Wahl gilt für alle Vorstellungen der Produktion und wird auf diesem Computer gespeichert.',
    useProposed: 'Vorschlag übernehmen',
  },
  running: { title: 'Erlös, laufende Summe', added: sum => `${sum} kamen hinzu` },
  target: {
    name: 'Ziel',
    reached: (share, sum) => `${share} des Ziels von ${sum}`,
    missing: month => `Kein Ziel für ${month}`,
    set: 'Ziele setzen',
    title: year => `Ziele für ${year}`,
    about: 'Erlös aus Tickets, nach dem Monat des Verkaufs. Ein leerer Monat hat kein Ziel.',
    earlier: 'Das Jahr davor',
    later: 'Das Jahr danach',
    noAmount: 'Geben Sie einen Betrag ab null ein, etwa 25000.',
    save: 'Speichern',
  },
}
