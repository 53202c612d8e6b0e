import type { OpenedTest } from '#shared/training/contract'

const trainingName = 'ticketcd.training'
const testName = 'ticketcd.training-test'
const asideName = 'ticketcd.training-aside'

/** The entries shared by training mode and real sales: the window's key to the till, its user and its language. */
const isCommon = (name: string) => /^ticketcd\.(page-key|session|language|training)/.test(name)

type TrainingStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>

/** The id of this page's training session. It never changes, because entering or leaving training mode reloads the page. */
export const trainingId: string | undefined = globalThis.sessionStorage?.getItem(trainingName) ?? undefined

/** Set if the training session is a backup's test copy. `from` is the address at which the test began. */
export const testCopy: { takenAt: string; from: string } | null = JSON.parse(
  globalThis.sessionStorage?.getItem(testName) ?? 'null',
)

/** A test copy has its own users, so its session is kept apart from the real one. */
const testSessionName = 'ticketcd.training-session'
export const sessionName = testCopy ? testSessionName : 'ticketcd.session'

/** Reloads the page into the given training session, or into the real venue if undefined. */
export function reloadInto(wanted: string | undefined, address = testCopy?.from ?? '#/counter'): void {
  if (wanted) sessionStorage.setItem(trainingName, wanted)
  else for (const name of [trainingName, testName, testSessionName]) sessionStorage.removeItem(name)
  location.replace(address)
  location.reload()
}

/** Reloads the page into a backup's test copy. */
export function reloadIntoTest({ trainingId, takenAt, token = '' }: OpenedTest): void {
  sessionStorage.setItem(testName, JSON.stringify({ takenAt, from: location.hash || '#/' }))
  sessionStorage.setItem(testSessionName, token)
  reloadInto(trainingId, '#/orders')
}

/**
 * On entering training mode, sets aside the window's stored state for real sales. On leaving, restores that state in
 * place of the training state. Call this before anything reads the storage.
 */
export function changeMemory(memory: TrainingStorage): void {
  const aside = memory.getItem(asideName)
  const isTraining = memory.getItem(trainingName) !== null
  if (isTraining === (aside !== null)) return
  const names = Array.from({ length: memory.length }, (_, n) => memory.key(n) ?? '')
  const own = names.filter(name => !isCommon(name)).map(name => [name, memory.getItem(name)] as const)
  for (const [name] of own) memory.removeItem(name)
  for (const [name, text] of JSON.parse(aside ?? '[]')) memory.setItem(name, text)
  if (isTraining) memory.setItem(asideName, JSON.stringify(own))
  else memory.removeItem(asideName)
}
