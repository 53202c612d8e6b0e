import { expect, it } from 'vitest'
import { soundsLike } from './sounds-like'

it.each([
  ['Smyth', 'Jo Smith'],
  ['Meier', 'Uta Mayer'],
  ['Schmitt', 'Jan Schmid'],
  ['Shaun Kelley', 'Seán Kelly'],
  ['Riley', 'Pat O’Reilly'],
  ['Katherine', 'Catherine Walsh'],
  ['Stevens', 'Al Stephens'],
  ['Macarthy', 'Sara McCarthy'],
  ['Mcarthy', 'Sara McCarthy'],
  ['Okonko', 'Grace Okonkwo'],
  ['Kovalchik', 'Malachy Kowalczyk'],
])('matches %s to %s', (typed, name) => expect(soundsLike(typed, name)).toBe(true))

it.each([
  ['Smyth', 'Jo Swift'],
  ['Tom Smyth', 'Jo Smith'],
  ['Al', 'Ella Fox'],
  ['087', 'Blank 087'],
  ['', 'Jo Smith'],
])('does not match %s to %s', (typed, name) => expect(soundsLike(typed, name)).toBe(false))
