import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Computer } from '../../testing/computers/computer'
import { keysAt, openVenueAt } from '../../testing/computers/site'
import { until } from '../../testing/computers/until'
import { type Disaster, demand, ordersAt, type Scene } from './scene'

const dayMs = 86_400_000
/** Long enough for the jobs that delete by date to run several times. */
const wrongForMs = 4_000
const noticedWithinMs = 3_000
/** Unlike a shorter period, four years always have the same number of days. */
const retention = { months: 48, ms: 1_461 * dayMs }
const customer = 'Quist'

/** A computer that starts alone and is a day wrong cannot be told from a right one, so that case is missing. */
const errors = [
  { name: 'jumps a day ahead', ms: dayMs },
  { name: 'jumps a day back', ms: -dayMs },
  { name: 'jumps five years ahead', ms: 1_826 * dayMs },
  // The venue's clock ignores jumps and dates that are years ahead, so only the doubt and the vote guard against this one.
  { name: 'is a year fast after a restart', ms: 365 * dayMs, restarts: true },
  { name: 'is five years fast after a restart', ms: 1_826 * dayMs, restarts: true },
  { name: 'is five years slow after a restart', ms: -1_826 * dayMs, restarts: true },
]

const doubtAt = async (one: Computer) => (await one.status()).dateDoubt

const hasCustomer = async (at: Computer) =>
  (await at.asAdmin(page => page.customers.find({ text: customer, limit: 1 }))).customers.length > 0

async function setAndConfirm(one: Computer, errorMs: number): Promise<void> {
  one.setClock(errorMs)
  // Do not wait for the doubt, or the mutant that overlooks jumps would get no further.
  await pause(noticedWithinMs)
  await until('the date is confirmed', async () => {
    const { shownAt } = (await doubtAt(one)) ?? {}
    if (shownAt) await one.asAdmin(page => page.settings.confirmDate({ operationId: newId(), shownAt }))
    return !shownAt
  })
}

/** Opens a venue with a customer who is due for erasure tomorrow, and a recent journal that a later date would prune. */
async function openOldVenue({ site }: Scene) {
  const office = site.add('office')
  office.setClock(dayMs / 2 - retention.ms)
  await openVenueAt(office)
  await office.asAdmin(page => page.customers.create({ username: newId(), name: customer }))
  await setAndConfirm(office, -3 * dayMs)
  await office.sell()
  const journals = () => readdir(join(office.dataDir, 'changes'))
  const lastWeek = new Date(Date.now() - 7 * dayMs).toISOString()
  const journal = await until('the sale is journalled', async () =>
    (await journals()).find(name => /^\d/.test(name) && name > lastWeek),
  )
  await setAndConfirm(office, 0)
  await office.asAdmin(page =>
    page.customerRecords.setRetention({ months: retention.months, invoiceYears: 10 }),
  )
  await office.asAdmin(page => page.backups.backUp())
  await until('there is a backup', async () => (await keysAt(office, 'config:backup')).length > 0)

  async function expectNothingDeleted(): Promise<void> {
    const isThere = await until('the office responds', async () => [await hasCustomer(office)])
    demand('erased-early', isThere[0], 'A customer was erased before their time.')
    demand('pruned-early', (await journals()).includes(journal), `The journal ${journal} was deleted.`)
  }
  return { office, expectNothingDeleted }
}

/** Gives the clock each error in turn, and corrects it after `meanwhile`. */
async function throughErrors(
  { say }: Scene,
  pick: () => Computer,
  meanwhile: (wrong: Computer) => Promise<void>,
) {
  for (const { name, ms, restarts } of errors) {
    const wrong = pick()
    say(`The clock at ${wrong.name} ${name}.`)
    if (restarts) await wrong.shutDown()
    wrong.setClock(ms)
    if (restarts) await wrong.switchOn()
    await until(`${wrong.name} has started`, async () => (await wrong.status()).phase === 'selling')
    await meanwhile(wrong)
    await until(`${wrong.name} doubts the date`, () => doubtAt(wrong))
    wrong.setClock(0)
    await until(`${wrong.name} trusts the date again`, async () => !(await doubtAt(wrong)))
    await wrong.sell()
  }
}

export const oneClockOfThree: Disaster = async scene => {
  const { office, expectNothingDeleted } = await openOldVenue(scene)
  const all = [office]
  for (const name of ['foyer', 'bar']) {
    const one = scene.site.add(name)
    one.setClock(0)
    await one.switchOn('--join', await office.invite())
    await one.sell()
    all.push(one)
  }
  scene.sellAt(...all)
  await throughErrors(
    scene,
    () => scene.random.pick(all),
    async wrong => {
      await until(`${wrong.name} is outvoted`, async () => (await wrong.status()).clockOffsetMs)
      const sold = await Promise.all(all.map(one => one.sell()))
      await pause(wrongForMs)
      await expectNothingDeleted()
      for (const { orderId, number, startedAt } of await ordersAt(office)) {
        const isToday = Math.abs(Date.parse(startedAt) - Date.now()) < dayMs / 24
        demand('wrong-date', isToday || !sold.includes(orderId), `Order ${number} is dated ${startedAt}.`)
      }
    },
  )
  await expectNothingDeleted()
  return scene.check(office)
}

export const onlyClock: Disaster = async scene => {
  const { office, expectNothingDeleted } = await openOldVenue(scene)
  scene.sellAt(office)
  await throughErrors(
    scene,
    () => office,
    () => pause(wrongForMs).then(expectNothingDeleted),
  )
  await expectNothingDeleted()
  scene.say('An admin confirms tomorrow’s date, which shows that only the doubt prevented the erasure.')
  await setAndConfirm(office, dayMs)
  await until('the customer is erased', async () => !(await hasCustomer(office)))
  return scene.check(office)
}
