import { describe, expect, it } from 'vitest'
import type { TicketLine } from '#shared/orders/order'
import { heldSeat, picked } from '../../testing/tickets'
import { emptyTill, type TillState } from '../till-store'
import { afterFeed } from './basket-feed'

const open: TillState = { ...emptyTill, basketId: 'basket', orderId: 'order' }
const seen = (...lines: TicketLine[]) => ({ known: true, byId: new Map([['basket', { lines }]]) })
const none = { known: true, byId: new Map<string, { lines: TicketLine[] }>() }
const unknown = { known: false, byId: new Map<string, { lines: TicketLine[] }>() }

describe('afterFeed', () => {
  it('reports an ended hold with its contents', () => {
    expect(afterFeed(open, none, seen(heldSeat(9)))).toEqual({
      till: { asked: [], basketId: undefined },
      ended: { lines: [heldSeat(9)] },
    })
  })

  it('does not report an end that this page requested or is checking', () => {
    for (const busy of [
      { underWay: 1 },
      {
        sale: {
          step: 'checking',
          attempt: undefined as never,
        } as const,
      },
    ])
      expect(afterFeed({ ...open, ...busy }, none, seen(heldSeat(9))).ended).toBeUndefined()
    expect(afterFeed({ ...open, basketId: undefined }, none, seen(heldSeat(9))).ended).toBeUndefined()
  })

  it('waits for a new basket that is not in the feed yet', () => {
    expect(afterFeed(open, none, none).till).not.toHaveProperty('basketId')
  })

  it('reports nothing until the feed has reconnected', () => {
    expect(afterFeed(open, unknown, seen(heldSeat(9)))).toEqual({ till: { asked: [] } })
  })

  it('restores its basket after a reload, or forgets it', () => {
    const reloaded = { ...open, picks: [picked(2)] }
    expect(afterFeed(reloaded, seen(heldSeat(9)), unknown).till).toMatchObject({ picks: [] })
    expect(afterFeed(reloaded, none, unknown)).toEqual({ till: { asked: [], basketId: undefined } })
  })

  it('clears pending marks once the feed shows the change', () => {
    const place = { eventId: 'suites', areaId: 'stalls', slot: 9 }
    const asked = [{ ...place, doing: 'hold' as const, answered: true }]
    expect(afterFeed({ ...open, asked }, seen(heldSeat(9)), none).till.asked).toEqual([])
  })
})
