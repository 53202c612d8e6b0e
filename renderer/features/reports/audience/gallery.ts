import type { Recording } from '../../../gallery/recording'
import type { GalleryState } from '../../../gallery/state'

const names = [
  'Maura Cotter',
  'Bríd Ahern',
  'Jürgen Müller',
  'Emeka Obi',
  '=Zoë Quist',
  'Kasia Nowak',
  'Hugh Roe',
  'Chen Wei',
]

const answers: Recording['reports'] = [
  {
    name: 'customers',
    rows: names.map((name, n) => [
      `c${n}`,
      name,
      `2025-03-1${n}`,
      `2026-05-2${n}`,
      8 - n,
      24 - 3 * n,
      812_50 - n * 97_00,
    ]),
  },
  { name: 'audience', rows: [[8, 1, 7, 3_784_00, 8]] },
  {
    name: 'first-visits',
    rows: [
      ['bina', 'Bina Walsh: Any Other Business', '2026-10-03', 80, 28, 0.35, 6],
      ['heron', 'The Heron Who Delivered the Post', '2026-07-26', 60, 45, 0.75, 14],
      ['sea', 'Four Sea Interludes', '2026-05-26', 72, 36, 0.5, 19],
    ],
  },
]

const at = (path: string): GalleryState => ({
  path: `/reports/${path}`,
  change: ({ reports }) => reports.unshift(...answers),
  shows: ({ reportsText }) => reportsText.out.label,
})

export const audienceStates: Record<string, GalleryState> = {
  'reports/best-customers': at('audience'),
  'reports/first-visits': at('first-visits'),
  'reports/customer-list': at('customers?consent=newsletter&leastSpentMinor=10000'),
}
