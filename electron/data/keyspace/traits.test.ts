import { expect, it } from 'vitest'
import { z } from 'zod'
import { allKinds, printable } from '.'
import { aggregate } from './aggregate'

const shape = z.looseObject({ username: z.string(), token: z.string() })
const parts = ['username', 'eventId'] as const

it('fails to compile a kind that omits a trait, or that has a username in its key but declares no personal data', () => {
  const [kept, person, secrets, repeats, training] = [
    true,
    'in-key',
    ['token'],
    ['username'],
    'none',
  ] as const
  const comesBack = 'alone'
  // @ts-expect-error without `comesBack`
  aggregate('waiting', parts, shape, { kept, person, secrets, repeats, training })
  // @ts-expect-error without `kept`
  aggregate('waiting', parts, shape, { person, secrets, repeats, training, comesBack })
  // @ts-expect-error without `person`
  aggregate('waiting', parts, shape, { kept, secrets, repeats, training, comesBack })
  // @ts-expect-error without `secrets`
  aggregate('waiting', parts, shape, { kept, person, repeats, training, comesBack })
  // @ts-expect-error without `repeats`
  aggregate('waiting', parts, shape, { kept, person, secrets, training, comesBack })
  // @ts-expect-error the key names a person
  aggregate('waiting', parts, shape, { kept, person: 'nobody', secrets, repeats, training, comesBack })
  const whole = aggregate('waiting', parts, shape, { kept, person, secrets, repeats, training, comesBack })
  expect(whole.traits).toMatchObject({ kept, person })
})

it('hides the secrets of every kind, even in a truncated value', () => {
  const shown = allKinds.flatMap(kind =>
    kind.traits.secrets.flatMap(field => {
      const key = kind.key(...kind.partNames)
      const text = JSON.stringify({ deep: [{ [field]: 'sesame' }] })
      return [printable(key, text), printable(key, text.slice(0, -1))]
    }),
  )
  expect(shown.length).toBeGreaterThanOrEqual(12)
  expect(JSON.stringify(shown)).not.toContain('sesame')
})

it('never copies a kind with secrets or customer data into training', () => {
  const copied = allKinds.filter(({ traits }) => traits.training !== 'none')
  expect(copied.length).toBeGreaterThan(0)
  expect(copied.filter(({ traits }) => traits.secrets.length > 0 || traits.person !== 'nobody')).toEqual([])
})
