import { mkdtemp, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { csvOf } from '#shared/halls/files/own/write-csv'
import { savePlan } from '#shared/halls/save-plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { answerOf } from '../../../tools/testing/cli'
import { publishPlan } from '../../../tools/testing/halls'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const venue = venueForEachTest()

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'transfer-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

async function saved(name: string, content: string): Promise<string> {
  await writeFile(join(folder, name), content)
  return join(folder, name)
}

const where = () => ['--endpoints', venue.cluster.endpoints.join(), '--namespace', venue.namespace]

async function run(...args: string[]) {
  const { status, out, err } = await answerOf([args[0] ?? '', ...where(), ...args.slice(1), '--json'])
  return { status, said: err.join('\n'), last: JSON.parse(out.at(-1) ?? 'null') }
}

const imported = (path: string, ...flags: string[]) => run('import', path, '--as', 'plan', ...flags)
const rows = 'Section,Row,First,Last,Zone\nStalls,A,1,10,Front\nCircle,A,1,4,Back\n'

it('previews a file without a cluster, and writes nothing', async () => {
  const path = await saved('studio.csv', `${rows}Circle,A,4,4,Back`)
  const { status, out } = await answerOf([
    'import',
    path,
    '--as',
    'plan',
    '--trial',
    '--json',
    '--data-dir',
    join(folder, 'data'),
  ])
  expect(status).toBe(0)
  expect(out.map(line => JSON.parse(line))).toEqual([
    {
      kind: 'plan',
      read: 15,
      written: 0,
      rejected: 1,
      seats: 14,
      sections: 2,
      questions: [
        {
          id: 'twice',
          text: '1 seat is in the file twice.',
          count: 1,
          examples: ['Circle, row A, seat 4'],
          answer: 'once',
          answers: ['once', 'keep'],
        },
        expect.objectContaining({ id: 'numbering' }),
      ],
      ok: true,
    },
  ])
  expect(await readdir(folder)).toEqual(['studio.csv'])
})

it('publishes a new hall, and its next version with the same ids', async () => {
  const first = await imported(await saved('Studio.csv', rows))
  expect(first).toMatchObject({ status: 0, last: { written: 14, version: 1, state: 'published', ok: true } })
  const second = await imported(await saved('more.csv', `${rows}Circle,B,1,4,Back`), '--hall', 'studio')
  expect(second.last).toMatchObject({ hallId: first.last.hallId, written: 18, version: 2 })
  await run('export', 'plan', 'Studio/Usual layout/1', join(folder, '1.csv'))
  await run('export', 'plan', first.last.hallId, join(folder, '2.csv'))
  const stallsIn = async (name: string) =>
    (await readFile(join(folder, name), 'utf8')).match(/^seat,Stalls.*/gm)
  expect(await stallsIn('1.csv')).toHaveLength(10)
  expect(await stallsIn('2.csv')).toEqual(await stallsIn('1.csv'))
})

it('re-imports an exported plan as another layout, from either format', async () => {
  await publishPlan((await venue.start()).halls, gridPlan({ rows: 2, seats: 3 }))
  for (const name of ['a.csv', 'a.json']) {
    expect((await run('export', 'plan', 'main/usual', join(folder, name))).last).toMatchObject({
      seats: 6,
      ok: true,
    })
    const back = await imported(join(folder, name), '--hall', 'main', '--layout', name, '--take-over')
    expect(back.last).toMatchObject({ written: 6, questions: [], version: 1, ok: true })
  }
  await run('export', 'plan', 'main/a.csv', join(folder, 'b.csv'))
  expect(await readFile(join(folder, 'b.csv'))).toEqual(await readFile(join(folder, 'a.csv')))
  expect(await run('export', 'plan', 'main', join(folder, 'c.csv'))).toMatchObject({
    status: 2,
    said: expect.stringContaining('HALL/LAYOUT'),
  })
})

it('leaves a draft and explains why if the plan is invalid or lines were rejected', async () => {
  const path = await saved('Studio.csv', `${rows}Circle,B,one,4,Back`)
  const draft = await imported(path, '--capacity', '12')
  expect(draft).toMatchObject({ status: 1, last: { rejected: 1, version: 1, state: 'draft', ok: false } })
  expect(draft.said).toMatch(
    /Line 4: “one” is not a whole number[\s\S]*licensed for 12[\s\S]*--allow-rejected/,
  )
  const published = await imported(path, '--capacity', '14', '--allow-rejected')
  expect(published).toMatchObject({ status: 0, last: { version: 1, state: 'published' } })
})

it('replaces a manager’s draft only on request', async () => {
  const { halls } = await venue.start()
  const plan = gridPlan({ rows: 1, seats: 2 })
  const { hallId, layoutId } = await publishPlan(halls, plan)
  const [by, editorId] = [{ username: 'marta' }, newId()]
  await halls.open(by, { hallId, editorId, takeOver: true })
  await savePlan(
    { storePiece: halls.storePiece.bind(halls, by), save: halls.save.bind(halls, by) },
    { hallId, layoutId, editorId },
    plan,
  )
  await halls.close(by, { hallId, editorId })
  const path = await saved('main.csv', rows)
  expect(await imported(path)).toMatchObject({
    status: 1,
    said: expect.stringContaining('marta has saved a draft'),
    last: { written: 0 },
  })
  expect((await imported(path, '--take-over')).last).toMatchObject({ version: 2, ok: true })
})

it('leaves a draft in a venue that is not set up, and reports what is missing', async () => {
  const answer = await imported(await saved('a.csv', rows), '--namespace', venue.cluster.freshNamespace())
  expect(answer).toMatchObject({
    status: 1,
    said: expect.stringContaining('has not been set up yet'),
    last: { written: 14, state: 'draft' },
  })
})

it('leaves a plan as a draft if older tills would sell it incorrectly', async () => {
  const plan = gridPlan({
    rows: 1,
    seats: 2,
    change: ({ label }) => (label === '2' ? { kind: 'wheelchair', insteadOf: ['s1-1-1'] } : {}),
  })
  expect(await imported(await saved('a.csv', csvOf(plan, '.')))).toMatchObject({
    status: 1,
    said: expect.stringContaining('Update all tills'),
    last: { written: 2, state: 'draft' },
  })
})

it('rejects a 1 GB file and a missing file, and still prints its result line', async () => {
  const path = await saved('huge.csv', rows)
  await truncate(path, 1e9)
  expect(await imported(path)).toMatchObject({
    status: 1,
    said: expect.stringContaining('larger than 40'),
    last: { read: 0, ok: false },
  })
  expect(await imported(`${path}x`)).toMatchObject({
    status: 1,
    said: expect.stringContaining('does not exist'),
  })
})

it.each([
  ['import a.csv', 'needs --as customers|events'],
  ['import a.csv --as plan --answers gaps=maybe', 'The answers to gaps are leave, close.'],
  ['import a.csv --as plan --capacity many', '--capacity takes'],
  ['export plan main', 'export takes plan ID FILE.'],
  ['export plan main a.pdf', 'must end in .csv'],
])('refuses `%s` with status 2', async (line, sentence) => {
  expect(await run(...line.split(' '))).toEqual({
    status: 2,
    said: expect.stringContaining(sentence),
    last: null,
  })
})

it('previews how the seats were interpreted, and asks what an unknown kind means', async () => {
  const path = await saved('kinds.csv', 'Row,Seat,Type,Price\nAA,1,W/C,£25\nAA,2,Sofa,25.00\nA-B,1-4,,25')
  const trial = (...more: string[]) => answerOf(['import', path, '--as', 'plan', '--trial', ...more])
  expect(await trial()).toMatchObject({ status: 1 })
  const { status, out } = await trial('--answers', 'kind:Sofa=house')
  expect(status).toBe(0)
  expect(out.join('\n')).toContain(
    '  Hall, row AA: 1 (£25, Wheelchair space); 2 (£25, held: House)\n  Hall, rows A, B: 1–4 (£25)',
  )
})

it('asks which date 7/4/2024 means, shows it in the preview, and imports it as answered', async () => {
  const event = { name: 'Gala', location: 'Porto', type: 'magic', date: '7/4/2024 19:30:00', dress: 'black' }
  const ticket = { total_quantity: 9, current_quantity: 9, price: 5 }
  const path = await saved('shop.json', JSON.stringify({ 'event:e': event, 'ticket:e:red': ticket }))
  const run = async (...more: string[]) => {
    const { status, out, err } = await answerOf([
      'import',
      path,
      '--as',
      'ticketcd',
      '--time-zone',
      'UTC',
      ...more,
    ])
    return [status, ...out, ...err].join('\n')
  }
  expect(await run('--trial')).toMatch(
    /^1.*7 April or 4 July\?.*were ignored: dress.*is 7 April 2024, 19:30/s,
  )
  expect(await run('--trial', '--dates', 'month-first')).toMatch(
    /^0.*is 4 July 2024, 19:30; red: 0 of 9 sold/s,
  )
  expect(await run(...where())).toMatch(/^1.*Nothing was written/s)
  expect(await run(...where(), '--dates', 'month-first')).toMatch(/^0/)
  expect(await run(...where())).toMatch(/^0.*already/s)
  expect((await venue.all('event:')).map(kv => kv.value).join()).toContain('2024-07-04T19:30')
})
