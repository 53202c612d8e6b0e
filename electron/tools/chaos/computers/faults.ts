import { setTimeout as pause } from 'node:timers/promises'
import type { Random } from '../../../services/demo/venue/random'
import type { Computer } from '../../testing/computers/computer'
import { untilCopy } from '../../testing/computers/site'

/** Three computers, each with a voting node and a till. */
export interface ComputerFaultContext {
  all: Computer[]
  leader: Computer
  follower: Computer
  random: Random
}

/**
 * Injects the fault, then makes the repairs that a person would make.
 * @returns how many milliseconds passed until every computer that should be selling had made a sale
 */
type ComputerFault = (stage: ComputerFaultContext) => Promise<number>

const besides = ({ all }: ComputerFaultContext, one: Computer) => all.filter(other => other !== one)

async function untilSold(computers: Computer[], since = performance.now()): Promise<number> {
  await Promise.all(computers.map(one => one.sell()))
  return performance.now() - since
}

async function powerCut(
  stage: ComputerFaultContext,
  one: Computer,
  whileOff?: () => Promise<void>,
): Promise<number> {
  const at = performance.now()
  one.cutPower()
  const ms = await untilSold(besides(stage, one), at)
  await whileOff?.()
  await one.switchOn()
  return ms
}

/** The fault lasts longer than it takes to detect a missing computer. */
async function trouble(selling: Computer[], end: () => void): Promise<number> {
  const [ms] = await Promise.all([untilSold(selling), pause(5_000)])
  end()
  return ms
}

async function night({ all, random }: ComputerFaultContext, meanwhile?: () => void): Promise<number> {
  for (const one of random.shuffled(all)) {
    await one.shutDown()
    await one.stayOffFor(12)
  }
  meanwhile?.()
  const [first, second, third] = random.shuffled(all) as [Computer, Computer, Computer]
  await first.switchOn()
  await first.sees('that one more is enough', ({ stop }) => stop?.is === 'switch-on' && stop.needed === 1)
  const at = performance.now()
  await second.switchOn()
  const ms = await untilSold([first, second], at)
  await third.switchOn()
  return ms
}

function readdress({ all }: ComputerFaultContext): void {
  for (const { plug } of all) plug.readdress()
}

export const faults: Record<string, ComputerFault> = {
  'the leader dies': stage => powerCut(stage, stage.leader),
  'a follower dies': stage => powerCut(stage, stage.follower),
  'the leader dies, and loses its data': stage =>
    powerCut(stage, stage.leader, () => stage.leader.wipeNode()),
  'the leader’s cable is pulled'(stage) {
    stage.leader.plug.cut()
    return trouble(besides(stage, stage.leader), stage.leader.plug.mend)
  },
  'the leader sleeps'(stage) {
    stage.leader.plug.signal('SIGSTOP')
    return trouble(besides(stage, stage.leader), () => stage.leader.plug.signal('SIGCONT'))
  },
  'the leader loses 5 % of its packets': ({ all, leader }) => trouble(all, leader.plug.lose(0.05)),
  'the leader’s packets are late': ({ all, leader }) => trouble(all, leader.plug.delay()),
  async 'the leader restarts, as for an update'(stage) {
    await stage.leader.shutDown()
    const ms = await untilSold(besides(stage, stage.leader))
    await stage.leader.switchOn()
    return ms
  },
  'all addresses change'(stage) {
    readdress(stage)
    return untilSold(stage.all)
  },
  'a night': stage => night(stage),
  'a night, and all addresses change': stage => night(stage, () => readdress(stage)),
  async 'two die, and the third takes over'(stage) {
    const { follower: heir } = stage
    for (const one of besides(stage, heir)) one.cutPower()
    await heir.sees('that it may take over', topology => topology.heir?.isThis)
    const at = performance.now()
    await heir.command('take-over')
    const ms = await untilSold([heir], at)
    for (const one of besides(stage, heir)) await one.switchOn()
    await untilCopy(heir)
    await heir.command('computers', '--votes', '3')
    return ms
  },
}
