import type { Recording } from '../../../gallery/recording'

/** Adds a run to the gallery: three dates with consistent figures, plus a cancelled date. */
export function withRun(recording: Recording): void {
  const dates = ['05', '06', '07'].map(day => [`run-${day}`, 'Cinderella', `2026-03-${day}T19:30:00.000Z`])
  const figures = [204, 4_700_00, 200_00, 750_00, 3_750_00, 250]
  const cancelled = ['run-08', 'Cinderella', '2026-03-08T19:30:00.000Z']
  const own: Recording['reports'] = [
    {
      name: 'performances',
      rows: [
        ...dates.map(date => ['run', ...date, 'Theatre', 204]),
        ['run', ...cancelled, 'Theatre', 0, 'date-cancelled', 83],
      ],
    },
    {
      name: 'statement-dates',
      rows: [
        ...dates.map(date => [...date, 'Nordlicht', ...figures]),
        [...cancelled, 'Nordlicht', ...figures.map(() => 0)],
      ],
    },
    {
      name: 'statement-sales',
      rows: [
        ['Rang', 'Adult', 20_00, 150, 0, 3_000_00],
        ['Stalls', 'Adult', 28_00, 300, 12, 8_250_00],
        ['Stalls', 'Child', 15_00, 150, 0, 2_250_00],
      ],
    },
    {
      name: 'statement-holds',
      rows: [
        ['house', 18],
        ['press', 6],
      ],
    },
    { name: 'statement-cards', rows: [['run-05', 9_120_00]] },
  ]
  recording.reports.unshift(...own)
}
