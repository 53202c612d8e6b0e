/** Runs before each test file, so that tests are deterministic and independent of their order. */
import fc from 'fast-check'
import { beforeEach } from 'vitest'
import { seededRandom } from '../../services/demo/venue/random'
import { seed } from './seed'

fc.configureGlobal({ seed })
Math.random = seededRandom(seed).next
beforeEach(({ task }) => {
  Math.random = seededRandom(seed, task.name).next
})
