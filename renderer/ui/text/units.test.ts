import { expect, it } from 'vitest'
import { bytes, duration } from '.'

/** Replaces the no-break space with an ordinary one. */
const plain = (text: string) => text.replace('\u00a0', ' ')

it.each([
  [0.42, '0.4 ms'],
  [4, '4 ms'],
  [310.4, '310 ms'],
  [1_840, '1.8 s'],
  [45_200, '45 s'],
  [12 * 60_000, '12 min'],
  [3 * 3_600_000, '3 h'],
  [416 * 86_400_000, '416 days'],
])('formats %d milliseconds as %s', (ms, text) => expect(plain(duration(ms))).toBe(text))

it.each([
  [0, '0 B'],
  [999, '999 B'],
  [16_384, '16 KB'],
  [4_100_000, '4.1 MB'],
  [4 * 1024 ** 3, '4.3 GB'],
])('formats %d bytes as %s', (value, text) => expect(plain(bytes(value))).toBe(text))
