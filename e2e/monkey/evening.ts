import { seededRandom } from '../../electron/services/demo/venue/random'
import type { InjectedBug } from './faults'
import { drawWalk } from './habits'
import { inWords, type MonkeyInput } from './press'
import { prepareVenue, type VenueOptions } from './venue'
import type { Broken } from './walk'

export interface EveningOptions extends VenueOptions {
  seed: number
  /** The time limit after which no new walk starts. */
  lastsMs: number
  /** Runs this one walk instead of random walks. */
  only?: { show: string; presses: readonly MonkeyInput[] } | undefined
  /** The bug that was reintroduced into this build. */
  fault?: InjectedBug | undefined
  say(line: string): void
}

export interface MonkeyFailure extends Broken {
  presses: readonly MonkeyInput[]
  words: string
}

export interface Evening {
  walks: number
  presses: number
  found: MonkeyFailure | undefined
  /** Findings that could not be reproduced in two retries. */
  once: MonkeyFailure[]
}

/** The shows sold during the walks. They include numbered seats in several zones, and standing places. */
const shows = ['The Salt Road', 'Ferry', 'Songs for the Homeward Boat', 'Night Freight']
const habitsOfWalk = 12
/** The time limit for shrinking a failing list of presses. */
const shortenMs = 120_000

/** Runs successive walks on separate tills until time runs out or a rule is broken. */
export async function monkeyEvening(options: EveningOptions): Promise<Evening> {
  const { tills, seed, lastsMs, kills = false, only, fault, say } = options
  const venue = await prepareVenue(options)
  const evening: Evening = { walks: 0, presses: 0, found: undefined, once: [] }
  const endsAt = performance.now() + lastsMs
  try {
    while (performance.now() < endsAt && !evening.found && !(only && evening.walks > 0)) {
      const random = seededRandom('restless', seed, evening.walks)
      const { show, presses } = only ?? {
        show: random.pick(shows),
        presses: drawWalk(random, { tills, length: habitsOfWalk, kills, favours: fault?.near }),
      }
      say(`${evening.walks + 1}. ${show}: ${inWords(presses)}`)
      const broken = await venue.walk(show, presses)
      evening.walks++
      evening.presses += presses.length
      if (!broken) continue
      say(`broken: ${broken.how}`)
      const stopsAt = performance.now() + shortenMs
      let last = broken
      const breaksAgain = async (shorter: readonly MonkeyInput[]) => {
        const again = await venue.walk(show, shorter)
        if (again?.rule !== broken.rule) return false
        last = again
        return true
      }
      const sofar = presses.slice(0, broken.after + 1)
      if (!(await breaksAgain(sofar)) && !(await breaksAgain(sofar))) {
        // Either the machine was too busy, or the finding depends on rare timing.
        say('not again in two tries')
        evening.once.push({ ...broken, presses: sofar, words: `${show}: ${inWords(sofar)}` })
        continue
      }
      // There is no need to shrink the sequence for a known bug.
      const shortest = fault?.foundAs.test(last.how)
        ? sofar
        : await shorten(sofar, breaksAgain, () => performance.now() > stopsAt)
      evening.found = { ...last, presses: shortest, words: `${show}: ${inWords(shortest)}` }
    }
    return evening
  } finally {
    await venue.remove()
  }
}

/**
 * Shrinks a list for as long as it still reproduces the bug. Each attempt takes seconds on a real till, so `isOver` can
 * stop the search early. Bugs are usually near the end, so suffixes are tried first. Chunks are then removed, longest
 * first.
 */
async function shorten<Item>(
  list: readonly Item[],
  stillDoesIt: (shorter: readonly Item[]) => Promise<boolean>,
  isOver: () => boolean,
): Promise<readonly Item[]> {
  let shortest = list
  for (let length = 1; length < shortest.length && !isOver(); length *= 2) {
    const tail = shortest.slice(-length)
    if (await stillDoesIt(tail)) shortest = tail
  }
  for (let part = Math.floor(shortest.length / 2); part >= 1; part = Math.floor(part / 2)) {
    for (let from = 0; from < shortest.length && shortest.length > 1 && !isOver(); ) {
      const without = shortest.toSpliced(from, part)
      if (without.length > 0 && (await stillDoesIt(without))) shortest = without
      else from += part
    }
  }
  return shortest
}
