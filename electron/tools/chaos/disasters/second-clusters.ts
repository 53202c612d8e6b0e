import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { KeptCluster } from '#shared/computers/second-cluster'
import { admin, type Computer } from '../../testing/computers/computer'
import { openVenueAt } from '../../testing/computers/site'
import { until } from '../../testing/computers/until'
import { type Disaster, demand } from './scene'

/** Several rounds of challenges, in which a wrong reaction would show. */
const watchMs = 4_000
/** One seat is sold by both clusters, and each of the others by one. */
const seat = { both: 0, old: 1, restored: 2 }

const numberOf = async (one: Computer) => (await (await one.page()).system.welcome()).terminalId

async function choose(at: Computer, keep: KeptCluster, password = admin.password): Promise<void> {
  await (await at.page()).standstill.chooseCluster({ ...admin, password, keep })
}

async function expectUndisturbed(selling: Computer[]): Promise<void> {
  await Promise.all(selling.map(one => one.hearsSecondCluster()))
  await pause(watchMs)
  for (const one of selling) {
    demand('stopped-without-admin', !(await one.secondCluster())?.isStopped, `${one.name} has stopped.`)
    await one.sell()
  }
}

/** Follows a computer from the admin's choice until it sells in the cluster that was kept. */
async function expectRejoin(loser: Computer, terminalId: string): Promise<void> {
  const trySale = loser.beginSale()
  const hasGivenWay = async () => (await loser.secondCluster())?.choice?.state === 'agreed'
  const outcome = await until(`${loser.name} rejoins`, async () => {
    if ((await hasGivenWay()) && (await trySale()) && (await hasGivenWay())) return 'sold'
    const { phase, secondCluster } = await loser.status()
    return phase === 'selling' && !secondCluster && 'rejoined'
  })
  demand('sold-after-giving-way', outcome !== 'sold', `${loser.name} made a sale after giving way.`)
  await until(`${loser.name} sells`, trySale)
  const now = await numberOf(loser)
  demand('number-changed', now === terminalId, `${loser.name} was ${terminalId}, and is now ${now}.`)
}

/** The venue's computers fail, a spare takes their place, and then they return with sales that the backup lacks. */
export const oldPrimaryReturns: Disaster = async scene => {
  const { site, random, say } = scene
  const office = await openVenueAt(site.add('office'))
  const old = [office, await site.join('foyer', office)]
  scene.sellAt(...old)
  const [backup, spare] = [await site.backUp(office), site.add('spare')]
  const refusal = await spare.command('restore', backup).then(() => '', String)
  demand('restored-beside-venue', refusal.includes('still running'), refusal || 'The restore went ahead.')
  await office.sell(seat.old)
  await random.pick(old).sell(seat.both)

  say('The power fails, and the backup is restored on the spare.')
  for (const one of old) one.cutPower()
  await spare.command('restore', backup)
  await spare.switchOn()
  for (const one of [seat.both, seat.restored]) await spare.sell(one)
  scene.sellAt(spare)

  say('The old computers return.')
  await Promise.all(old.map(one => one.switchOn()))
  for (const one of old)
    demand('sold-at-start-up', (await one.hearsSecondCluster()).isStopped, `${one.name} is not held.`)
  await until('the spare hears both', async () => (await spare.secondCluster())?.tills.length === old.length)
  await expectUndisturbed([spare])

  const chooser = random.pick([...old, spare])
  say(`An admin at ${chooser.name} keeps the spare.`)
  await choose(chooser, chooser === spare ? 'this' : 'other')
  await Promise.all(old.map((one, at) => expectRejoin(one, `T0${at + 1}`)))
  return scene.check(spare, 1)
}

/** A backup is restored beside the running venue, and both clusters sell until an admin keeps one. */
export const bothSell: Disaster = async scene => {
  const { site, random, say } = scene
  const [office, spare] = [await openVenueAt(site.add('office')), site.add('spare')]
  scene.sellAt(office)
  await spare.command('restore', await site.backUp(office), '--even-if-running')
  office.plug.cut()
  await spare.switchOn()
  for (const one of [seat.both, seat.restored]) await spare.sell(one)
  for (const one of [seat.both, seat.old]) await office.sell(one)
  scene.sellAt(spare)

  say('The two clusters are connected.')
  office.plug.mend()
  await expectUndisturbed([office, spare])

  const [kept, loser] = scene.seed % 2 === 0 ? [office, spare] : [spare, office]
  const [chooser, terminalId] = [random.pick([kept, loser]), await numberOf(loser)]
  say(`An admin at ${chooser.name} keeps ${kept.name}.`)
  await choose(chooser, chooser === kept ? 'this' : 'other')
  await expectRejoin(loser, terminalId)
  return scene.check(kept, 1)
}

/** A revoked computer and a stolen backup each run a copy of the venue, and claim to be the real one. */
export const stolenCopies: Disaster = async scene => {
  const { site, say } = scene
  const office = await openVenueAt(site.add('office'))
  const foyer = await site.join('foyer', office)
  scene.sellAt(office)
  const [backup, id] = [await site.backUp(office), await foyer.id()]
  await foyer.shutDown()
  await office.asAdmin(page => page.computers.replace({ id }))
  office.sold.push(...foyer.sold)
  await rm(join(foyer.dataDir, 'access.json'))

  for (const copy of [foyer, site.add('thief')]) {
    say(`A copy starts on ${copy.name}.`)
    await copy.command('restore', backup, '--even-if-running')
    const { password } = await copy.command<{ password: string }>('new-password')
    await copy.switchOn()
    await copy.hearsSecondCluster()
    await choose(copy, 'this', password)
    await pause(watchMs)
    demand('stranger-trusted', !(await office.secondCluster()), `The venue takes notice of ${copy.name}.`)
    await copy.shutDown()
  }
  return scene.check(office)
}
