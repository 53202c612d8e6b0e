import { expect, it } from 'vitest'
import { askedIn, problemsIn, rowsIn, tried, zonesIn } from '../../../testing/plan-files'

const svg = (...parts: string[]) =>
  `<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg">${parts.join('')}</svg>`
const circle = (x: number, y: number, more = '') => `<circle cx="${x}" cy="${y}" r="15" ${more}/>`
const line = (xs: number[], y: number) => xs.map(x => circle(40 * x, y)).join('')
const stage = (y: number) =>
  `<path d="M0,${y}h200v60h-200z"/><text transform="matrix(1 0 0 1 80 ${y + 30})">Stage</text>`

it('finds the rows of each named group across its aisles, even if rows are as close together as seats', () => {
  const block = [0, 40, 80].map(y => `<g>${line([0, 1, 2, 6, 7], y)}</g>`).join('')
  const trial = tried(
    svg(
      `<g id="Layer_1"><g id="balcony" transform="translate(0 400)">${line([1, 2], 0)}</g><g id="stalls">${block}</g></g>`,
      stage(-200),
    ),
  )
  expect(rowsIn(trial)).toEqual([
    ...['A', 'B', 'C'].map(row => `Stalls ${row}: 1 2 3 | 4 5`),
    'Balcony A: 1 2',
  ])
  expect(askedIn(trial)).toEqual(['lettering=letters×4', 'numbering=from-left×4', 'no-zone=one-zone×17'])
  expect(trial.plan.fixtures).toMatchObject([{ kind: 'stage', points: { length: 4 } }])
  expect(problemsIn(trial)).toEqual([])
})

it.each([60, 120, 180])('follows rows that curve through %i°, drawn with rotations', degrees => {
  const radii = [400, 450, 500]
  const halves = radii.map(radius => Math.floor((radius * degrees * Math.PI) / 360 / 40))
  const seats = radii.flatMap((radius, row) =>
    Array.from({ length: halves[row] ?? 0 }, (_, n) => (((n + 1.2) * 40) / radius) * (180 / Math.PI)).flatMap(
      angle =>
        [angle, -angle].map(turn => `<ellipse cy="${radius}" rx="15" ry="13" transform="rotate(${turn})"/>`),
    ),
  )
  const rows = rowsIn(tried(svg(...seats), { lettering: 'numbers', numbering: 'odd-left' }))
  expect(rows).toHaveLength(3)
  for (const [n, row] of rows.entries()) {
    const count = 2 * (halves[n] ?? 0)
    expect(row).toMatch(new RegExp(`^Hall ${n + 1}: ${count - 1} [\\d ]+ 1 \\| 2 [\\d ]+ ${count}$`))
  }
})

it('letters rows from the stage, and asks where the front is if there is no stage', () => {
  const seats = line([0, 1, 2], 0) + line([0, 1], 50)
  const fromBelow = ['Hall A: 1 2', 'Hall B: 1 2 3']
  expect(rowsIn(tried(svg(seats, stage(200))))).toEqual(fromBelow)
  expect(rowsIn(tried(svg(seats), { front: 'bottom' }))).toEqual(fromBelow)
  expect(tried(svg(seats)).plan.fixtures).toEqual([])
})

it.each([
  ['id="F#"', 'Hall F'],
  ['id="seat-F-#"', 'Hall F'],
  ['id="stalls_F_#"', 'Stalls F'],
  ['id="row-12-seat-#"', 'Hall 12'],
  ['id="r12s#"', 'Hall 12'],
  ['id="_x31_2-#"', 'Hall 12'],
  ['data-section="Loge" data-row="F" data-seat="#"', 'Loge F'],
])('reads row and number from %s', (attributes, row) => {
  const seats = [13, 11].map((n, at) => circle(40 * at, 0, attributes.replace('#', String(n))))
  expect(rowsIn(tried(svg(...seats)))).toEqual([`${row}: 13 11`])
})

it('treats a group with a short name as a row only if its seats form one', () => {
  const groups = (...ys: number[]) =>
    svg(
      ...['K', 'L'].map(
        (name, n) => `<g id="${name}">${ys.map(y => line([0, 1], 200 * n + y)).join('')}</g>`,
      ),
    )
  expect(rowsIn(tried(groups(0)))).toEqual(['Hall K: 1 2', 'Hall L: 1 2'])
  expect(rowsIn(tried(groups(0, 50)))).toEqual(['K A: 1 2', 'K B: 1 2', 'L A: 1 2', 'L B: 1 2'])
})

it('does not mistake a drawing program’s ids for labels', () => {
  expect(rowsIn(tried(svg(circle(0, 0, 'id="path815-3"'), circle(40, 0, 'id="circle77"'))))).toEqual([
    'Hall A: 1 2',
  ])
})

it('treats large circles with seats around them as tables', () => {
  const table = (x: number) =>
    `<g transform="translate(${x})"><circle r="50"/>${circle(0, -75) + circle(75, 0) + circle(0, 75)}</g>`
  const { plan } = tried(svg(table(300), table(0)))
  expect(plan.sections[0]?.rows).toMatchObject(
    [1, 2].map(n => ({ label: `${n}`, isTable: true, seats: { length: 3 } })),
  )
  expect(plan.fixtures.map(({ kind, label }) => `${kind} ${label}`).sort()).toEqual(['table 1', 'table 2'])
})

it('reads copies of a symbol, colours as zones, a pasted circle once, and nothing hidden', () => {
  const use = (x: number, look: string) => `<use href="#seat" x="${x}" class="${look}"/>`
  const style =
    '<style>.a{fill:#c00}.b{fill:#00c}.off{display:none}</style><defs><circle id="seat" r="15"/></defs>'
  const trial = tried(svg(style, use(0, 'a'), use(40, 'b'), use(40, 'b'), use(80, 'off')))
  expect(zonesIn(trial)).toEqual(['Category 1', 'Category 2'])
  expect(askedIn(trial)).toContain('twice=once×1')
})
