import { expect, it } from 'vitest'
import { draftOf, printersFrom, problemsOf } from './draft'

it('accepts a port name with the trailing colon that Windows shows', () => {
  const draft = { ...draftOf(undefined, undefined), kind: 'device', path: ' COM3: ' } as const
  expect(printersFrom(draft).printer?.address).toEqual({ kind: 'device', path: 'COM3' })
  expect(problemsOf(draft, 'windows')).toEqual({})
  expect(problemsOf({ ...draft, path: 'C:' }, 'windows')).toHaveProperty('path')
})
