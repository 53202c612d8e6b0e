import { afterAll, expect, it, vi } from 'vitest'
import { partedNotice } from '../../sale/rules/notices'
import { toggleFilter, useMapFilter } from '../../seat-map/occupancy/filter'

vi.stubGlobal('sessionStorage', { getItem: () => null, setItem() {}, removeItem() {} })
const { notify, useNotice, useTill } = await import('../../sale/page-till')
const { followTill, useDesk } = await import('./desk')

afterAll(followTill(() => useDesk.setState({ ticketType: 'zone-a' })))

function sell(meanwhile: () => void) {
  useTill.setState({ basketId: 'basket', orderId: 'order' })
  meanwhile()
  useTill.setState({ basketId: undefined, orderId: undefined })
}

it('stops highlighting a zone when the price keys return to the usual zone after a sale', () => {
  useDesk.setState({ ticketType: 'zone-d' })
  toggleFilter({ by: 'zones', zones: ['D'] })
  sell(() => expect(useMapFilter.getState().filter).toBeDefined())
  expect(useMapFilter.getState().filter).toBeUndefined()
})

it('clears the warning about separate groups when their sale ends', () => {
  sell(() => notify(partedNotice(10, 5, [])))
  expect(useNotice.getState().notice).toBeUndefined()
})
