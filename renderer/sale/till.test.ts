import { expect, it } from 'vitest'
import { memoryStorage } from '../testing/memory'
import { receiptOf, scriptedSelling } from '../testing/scripted-selling'
import { picked } from '../testing/tickets'
import { Disconnected } from '../transport/failures'
import { createTill } from '.'

function tillWithOneTicket() {
  const { selling, next, calls } = scriptedSelling()
  const till = createTill({ selling } as never, memoryStorage())
  till.useTill.setState({ picks: [picked(1)] })
  return { ...till, next, calls }
}

it('sells at one till while another till on the same page checks a lost response', async () => {
  const [lost, other] = [tillWithOneTicket(), tillWithOneTicket()]
  void lost.payments.pay(100_00)
  await (await lost.next('sellAtOnce')).refuse(new Disconnected(true))
  await (await lost.next('settle')).refuse(new Disconnected(false))
  lost.resumeTill()

  void other.payments.pay(100_00)
  await (await other.next('sellAtOnce')).answer(receiptOf('other', 28_00, 100_00))
  expect(other.useTill.getState()).toMatchObject({ picks: [], lastSale: { changeMinor: 72_00 } })
  expect(lost.useTill.getState()).toMatchObject({ sale: { step: 'checking' }, lastSale: undefined })

  const again = await lost.next('settle')
  expect(Object.values(lost.outcomes.calls.getState())).toEqual([{ tries: 2 }])
  await again.answer({ outcome: 'sold', receipt: receiptOf('lost', 28_00, 100_00) })
  expect(lost.useTill.getState().lastSale).toMatchObject({ orderId: 'lost', checked: true })
  expect(lost.calls.map(({ step }) => step)).toEqual(['sellAtOnce', 'settle', 'settle'])
  expect(lost.outcomes.calls.getState()).toEqual({})
})
