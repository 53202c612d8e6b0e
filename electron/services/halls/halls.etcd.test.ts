import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { PlanVersionId } from '#shared/events/event'
import { unpackPlan } from '#shared/halls/packed'
import type { HallPlan } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { keyspace, planKey, versionOf } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { startApp } from '../../tools/testing/app'
import { publishPlan } from '../../tools/testing/halls'
import { putOnSale, saleOf } from '../../tools/testing/moving'
import { admin } from '../../tools/testing/printing-till'
import { refusedWith } from '../../tools/testing/refused'
import type { TestTerminal } from '../../tools/testing/terminal'
import { asUpdatedVenue } from '../../tools/testing/updated-venue'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest()
const by = { username: 'marta' }
const id = { hallId: 'main', layoutId: 'usual' }
const hall = { ...id, name: 'Main stage', layoutName: 'Usual', licensedCapacity: null }

/** The stored sections of a published version. */
function sectionsOf({ replica: { state } }: TestTerminal, version: PlanVersionId) {
  const sections = [...state.sections.values()].map(({ value }) => value)
  const named = state.plans.get(planKey(version))?.value.sections ?? []
  return named.flatMap(({ sectionId }) => sections.filter(one => one.sectionId === sectionId))
}

const slotsOf = (till: TestTerminal, version: PlanVersionId) =>
  Object.fromEntries(
    sectionsOf(till, version).flatMap(({ rows }) =>
      rows.flatMap(row => row.seats.map(one => [one.seatId, one.slot])),
    ),
  )

const statesOf = ({ halls }: TestTerminal) =>
  halls.list.state().halls[0]?.layouts.map(({ versions }) => versions.map(({ state }) => state))

it('keeps a seat’s slot across versions and layouts, and never reuses it for another seat', async () => {
  const till = await venue.start()
  const row = (...numbers: number[]) =>
    gridPlan({ rows: 1, seats: 5, change: ({ label }) => (numbers.includes(Number(label)) ? {} : null) })
  await publishPlan(till.halls, row(2, 3))
  const second = await publishPlan(till.halls, row(1, 2))
  const cabaret = await publishPlan(till.halls, row(3, 4), { layoutId: 'cabaret' })
  expect(slotsOf(till, second)).toEqual({ 's1-1-1': 2, 's1-1-2': 0 })
  expect(slotsOf(till, cabaret)).toEqual({ 's1-1-3': 1, 's1-1-4': 3 })
  expect(statesOf(till)).toEqual([['published', 'retired'], ['published']])
})

it('gives two seats different slots when two tills publish them concurrently', async () => {
  const tills = [await venue.start('T01'), await venue.start('T02')]
  const published = await Promise.all(
    tills.map((till, n) =>
      publishPlan(till.halls, gridPlan({ rows: 1, seats: 1, change: () => ({ seatId: till.id }) }), {
        hallId: `h${n}`,
      }),
    ),
  )
  const slots = tills.flatMap((till, n) => Object.values(slotsOf(till, published[n] as PlanVersionId)))
  expect(slots.sort()).toEqual([0, 1])
})

it('stores a plan larger than etcd’s request limit, and stores only the changed section the second time', async () => {
  const till = await venue.start()
  const large = gridPlan({ sections: 4, rows: 50, seats: 90 })
  const first = await publishPlan(till.halls, large)
  expect(unpackPlan((await till.halls.read(first)).pieces)).toEqual(large)
  const sections = large.sections.map(one => (one.areaId === 's2' ? { ...one, door: '2' } : one))
  const second = await publishPlan(till.halls, { ...large, sections })
  const [before, after] = [sectionsOf(till, first), sectionsOf(till, second)]
  expect(after.map((section, n) => section === before[n])).toEqual([true, false, true, true])
  expect(after[1]?.rows[0]?.seats[0]).toMatchObject({ door: '2', slot: 0 })
})

it('row 37: a hall of 50,000 numbered seats in sections goes on sale, and sells the last seat of a section', async () => {
  const till = await venue.start()
  const stadium = gridPlan({ sections: 10, rows: 50, seats: 100 })
  await putOnSale(till, 'final', await publishPlan(till.halls, stadium))
  const { order } = await till.selling.sellAtOnce(till.seller, saleOf('final', [4_999]))
  expect(order.lines).toMatchObject([
    { areaName: 'Section 1', placeLabel: 'Row 50, seat 100', priceMinor: 20_00 },
  ])
  await till.caughtUp()
  expect(eventRow(till.replica.state.inventories.get('final'))).toMatchObject({
    capacity: 50_000,
    left: 49_999,
  })
})

it('adopts sections that predate hall plans, keeping their slots', async () => {
  const till = await venue.start()
  expect(till.halls.list.state().looseSeats).toBeGreaterThan(0)
  const [loose] = [...till.replica.state.sections.values()]
  const version = await publishPlan(till.halls, unpackPlan((await till.halls.readLoose(undefined)).pieces))
  expect(sectionsOf(till, version)).toMatchObject([
    { areaId: smallVenue.hall.areaId, rows: loose?.value.rows },
  ])
  expect(till.halls.list.state()).toMatchObject({ looseSeats: 0, halls: [{ layouts: [{ behind: 1 }] }] })
})

it('keeps only one draft and its pieces, regardless of earlier or interrupted saves', async () => {
  const { halls } = await venue.start()
  const to = { ...id, editorId: 'one' }
  const client = {
    storePiece: (input: Parameters<typeof halls.storePiece>[1]) => halls.storePiece(by, input),
    save: (input: Parameters<typeof halls.save>[1]) => halls.save(by, input),
  }
  await halls.create(by, hall)
  await halls.open(by, { hallId: 'main', editorId: 'one', takeOver: false })
  const first = await savePlan(client, to, gridPlan({ rows: 1, seats: 1 }))
  await halls.storePiece(by, { ...to, textId: 'rubbish', n: 0, text: 'no plan' })
  await refusedWith('BAD_REQUEST', halls.save(by, { ...to, textId: 'rubbish', pieces: 1 }))
  const { textId, version } = await savePlan(client, to, gridPlan({ rows: 1, seats: 2 }))
  expect([version, (await venue.all('plan-text:')).map(kv => kv.key)]).toEqual([
    1,
    [`plan-text:main:${textId}:0`],
  ])
  await refusedWith('EDITED_MEANWHILE', halls.publish(by, { ...to, textId: first.textId }))
  await halls.discard(by, to)
  expect([await venue.all('plan'), await halls.readNewest(id)]).toEqual([[], { pieces: [] }])
})

it('lets only one of two people edit, refuses an invalid plan, and raises the format version only if the plan needs it', async () => {
  await using app = await startApp(venue.cluster, { namespace: venue.namespace })
  const [ines, marta] = [app.page(), app.page()]
  await asUpdatedVenue(venue.keys, ines, () => ines.session.setUp({ ...admin, operationId: newId() }))
  const account = { username: 'marta', password: 'correct horse' }
  await ines.users.create({ ...account, operationId: newId(), name: 'Marta Quinn', role: 'manager' })
  await marta.session.signIn(account)
  const publish = async ({ halls }: TerminalClient, editorId: string, plan: HallPlan) => {
    const { textId } = await savePlan(halls, { ...id, editorId }, plan)
    return halls.publish({ ...id, editorId, textId })
  }
  const plan = gridPlan({ rows: 2, seats: 5 })
  await marta.halls.create({ ...hall, licensedCapacity: 10 })
  await marta.halls.open({ hallId: 'main', editorId: 'marta', takeOver: false })
  await expect(ines.halls.open({ hallId: 'main', editorId: 'ines', takeOver: false })).rejects.toMatchObject({
    code: 'HALL_TAKEN',
    data: { name: 'Marta Quinn' },
  })
  await ines.halls.open({ hallId: 'main', editorId: 'ines', takeOver: true })
  await expect(publish(marta, 'marta', plan)).rejects.toMatchObject({ code: 'HALL_TAKEN' })

  const unfit = gridPlan({ rows: 1, seats: 11, change: () => ({ zone: 'nobody-named-it' }) })
  await expect(publish(ines, 'ines', unfit)).rejects.toMatchObject({
    code: 'PLAN_UNFIT',
    data: { problems: ['no-zone', 'over-capacity'] },
  })
  expect(await publish(ines, 'ines', plan)).toEqual({ version: 1 })
  expect(new Set((await venue.all(keyspace.section.prefix())).map(kv => versionOf(kv.value)))).toEqual(
    new Set([1]),
  )

  const instead = gridPlan({
    rows: 1,
    seats: 2,
    change: ({ label }) => (label === '2' ? { kind: 'wheelchair', insteadOf: ['s1-1-1'] } : {}),
  })
  await asUpdatedVenue(venue.keys, ines, () =>
    expect(publish(ines, 'ines', instead)).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' }),
  )
  // With no older till, the format version is raised automatically.
  expect(await publish(ines, 'ines', instead)).toEqual({ version: 2 })
})
