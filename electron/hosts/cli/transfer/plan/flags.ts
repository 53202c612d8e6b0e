import { answersTo, type PlanAnswers, type PlanQuestionId } from '#shared/halls/files/reading'
import { hallName, licensedCapacity } from '#shared/halls/halls'
import { type CliCommand, CommandFailure, type Invocation } from '../../command'

export const planOptions = {
  hall: { type: 'string' },
  layout: { type: 'string' },
  capacity: { type: 'string' },
  answers: { type: 'string' },
  draft: { type: 'boolean' },
  'allow-rejected': { type: 'boolean' },
  'take-over': { type: 'boolean' },
} satisfies CliCommand['options']

export type PlanFlags = ReturnType<typeof planFlags>

/** @throws CommandFailure */
export function planFlags({ values }: Invocation) {
  const nameIn = (flag: string) => {
    const { data } = hallName.safeParse(values[flag])
    if (flag in values && !data) throw new CommandFailure(`--${flag} takes a name of 1 to 80 characters.`, 2)
    return data
  }
  const capacity = licensedCapacity.safeParse(Number(values.capacity)).data
  if ('capacity' in values && !capacity) throw new CommandFailure('--capacity takes a number of people.', 2)
  return {
    hall: nameIn('hall'),
    layout: nameIn('layout'),
    capacity,
    answers: answersIn(String(values.answers ?? '')),
    isTrial: values.trial === true,
    isDraft: values.draft === true,
    allowsRejected: values['allow-rejected'] === true,
    takeOver: values['take-over'] === true,
  }
}

function answersIn(text: string): PlanAnswers {
  const pairs = text
    .split(',')
    .flatMap(pair => (pair.trim() ? [pair.split('=').map(part => part.trim().toLowerCase())] : []))
  for (const [key = '', answer = ''] of pairs) {
    const id = key.replace(/^kind:.+/, 'kind')
    if (!Object.hasOwn(answersTo, id))
      throw new CommandFailure(
        `There is no question "${id}". The questions are ${Object.keys(answersTo).join(', ')}.`,
        2,
      )
    const offered: readonly string[] = answersTo[id as PlanQuestionId]
    if (!offered.includes(answer))
      throw new CommandFailure(`The answers to ${id} are ${offered.join(', ')}.`, 2)
  }
  return Object.fromEntries(pairs)
}
