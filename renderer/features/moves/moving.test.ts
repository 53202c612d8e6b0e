import { expect, it } from 'vitest'
import { movingIn } from './moving'

const on = (...slots: number[]) => ({ seats: slots.map(slot => ({ areaId: 'stalls', slot })) })

it('counts only the customers whose seat changes under the selected proposal', () => {
  const party = { ...on(6, 7, 8), proposals: [on(6, 5, 4), on(20, 21, 22)] }
  expect([0, 1].map(chosen => movingIn([{ ...party, chosen }]))).toEqual([2, 3])
})
