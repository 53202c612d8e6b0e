import { expect, it } from 'vitest'
import type { Importing } from '../../../testing/importing'
import { ticketImportsForEachTest } from '../../../testing/ticket-imports'
import { answerOf } from '../../testing'

let house: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, own => {
  house = own
})

const file = (...rows: string[]) => ['Order,Barcode,Event,Row,Seat,Price,Name', ...rows]
const seatsOf = async (text: string) => (await orderWith(text)).lines.map(({ slot }) => slot + 1)

it('gives a row the seat that a row further down has left', async () => {
  await house.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga', 'K2,1002,gala,1,2,20,Ole Brandt'))
  const later = file(
    'K3,1003,gala,1,1,20,Noor Haddad',
    'K1,1001,gala,1,2,20,Ida Varga',
    'K2,1002,gala,1,3,20,Ole Brandt',
  )
  expect(await house.imported('b.csv', later, '--trial')).toMatchObject({ wouldWrite: 3, rejected: 0 })
  expect(await house.imported('b.csv', later)).toMatchObject({ written: 3, ok: true })
  expect(await Promise.all(['Haddad', 'Varga', 'Brandt'].map(seatsOf))).toEqual([[1], [2], [3]])
  expect(await house.imported('b.csv', later)).toMatchObject({ written: 0, unchanged: 3 })
  expect(await house.takenBack('b.csv')).toMatchObject({ undone: 3, stay: [] })
  expect(await Promise.all(['Varga', 'Brandt'].map(seatsOf))).toEqual([[1], [2]])
})

it('gives no order the number of one that was taken back', async () => {
  await house.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga'))
  await house.takenBack('a.csv')
  await house.imported('b.csv', file('K2,1002,gala,1,2,20,Ole Brandt'))
  expect((await orderWith('Brandt')).number).toBe('X00-000002')
})
