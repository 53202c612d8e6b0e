/** Runs before each test file, so that no test depends on luck or on the tests before it. */
import fc from 'fast-check'
import { beforeEach } from 'vitest'
import { seededRandom } from '../../services/demo/venue/random'
import { seed } from './seed'

fc.configureGlobal({ seed })
Math.random = seededRandom(seed).next
beforeEach(({ task }) => {
  Math.random = seededRandom(seed, task.name).next
})
