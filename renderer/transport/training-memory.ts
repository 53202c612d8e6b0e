const trainingName = 'ticketcd.training'
const asideName = 'ticketcd.training-aside'

/** What a window remembers in a training and out of it alike: its key to the till, its user and its language. */
const isCommon = (name: string) => /^ticketcd\.(page-key|session|language|training)/.test(name)

type TrainingStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>

/** The training that this page is in. It never changes: to enter or leave, the page loads again. */
export const trainingId: string | undefined = globalThis.sessionStorage?.getItem(trainingName) ?? undefined

/** Loads the page again, in this training or else for the real venue. */
export function reloadInto(wanted: string | undefined): void {
  if (wanted) sessionStorage.setItem(trainingName, wanted)
  else sessionStorage.removeItem(trainingName)
  location.replace('#/counter')
  location.reload()
}

/**
 * Puts the window's memory of real sales aside when it has entered a training, and brings it back in place of the
 * training's when it has left. Call it before anything reads that memory.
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
