import { describe, expect, it } from 'vitest'
import { readingsOf, terminalForm } from './readings'

const first = (text: string) => readingsOf(text)[0]

describe('what a cashier types to find an order', () => {
  it.each([
    ['T03-000123', { kind: 'order', terminal: 'T03', n: 123 }],
    ['t3-123', { kind: 'order', terminal: 't3', n: 123 }],
    ['t3 123', { kind: 'order', terminal: 't3', n: 123 }],
    ['P7-1 12', { kind: 'order', terminal: 'P7-1', n: 12 }],
    ['p7 1 000012', { kind: 'order', terminal: 'p7 1', n: 12 }],
    ['123', { kind: 'order', terminal: undefined, n: 123 }],
    ['#000123', { kind: 'order', terminal: undefined, n: 123 }],
    ['T03-R000045', { kind: 'receipt', terminal: 'T03', n: 45 }],
    ['r45', { kind: 'receipt', terminal: undefined, n: 45 }],
    ['T03-I000012', { kind: 'invoice', terminal: 'T03', n: 12 }],
  ])('%s is a number', (text, number) => {
    expect(first(text)).toEqual({ by: 'number', ...number })
  })

  it.each([
    ['Row F 9', { row: 'F', seat: '9', words: [] }],
    ['f9', { row: 'f', seat: '9', words: [] }],
    ['Row F, seat 9', { row: 'F', seat: '9', words: [] }],
    ['row 12 seat 4', { row: '12', seat: '4', words: [] }],
    ['12/4', { row: '12', seat: '4', words: [] }],
    ['F 9 Schubert dark', { row: 'F', seat: '9', words: ['schubert', 'dark'] }],
  ])('%s is a seat', (text, seat) => {
    expect(readingsOf(text)).toContainEqual({ by: 'seat', ...seat })
  })

  it('treats R12 as either a receipt or a seat', () => {
    expect(readingsOf('R12').map(({ by }) => by)).toEqual(['number', 'seat', 'buyer'])
  })

  it('treats an order number only as a number', () => {
    expect(readingsOf('123')).toHaveLength(1)
    expect(readingsOf('T03-000123')).toHaveLength(1)
    // A username may resemble an order number.
    expect(readingsOf('c-1').map(({ by }) => by)).toContain('buyer')
  })

  it('searches for a buyer by letters or by phone number', () => {
    expect(readingsOf('maria')).toEqual([{ by: 'buyer', text: 'maria' }])
    expect(readingsOf('0664 1234567')).toContainEqual({ by: 'buyer', text: '0664 1234567' })
    expect(readingsOf('maria@example.com')).toEqual([{ by: 'buyer', text: 'maria@example.com' }])
  })

  it.each(['Okafor 2021', '2021 Okafor', '2021, Okafor'])('%s is a buyer with a year', text => {
    expect(readingsOf(text)).toContainEqual({ by: 'buyer', text: 'Okafor', year: '2021' })
  })

  it('recognises an order id', () => {
    const id = '01938f5e-7b1c-7000-8000-000000000001'
    expect(readingsOf(id.toUpperCase())).toEqual([{ by: 'id', orderId: id }])
  })

  it('searches for nothing when the text is meaningless', () => {
    expect(readingsOf('!!')).toEqual([])
  })
})

it('recognises a terminal by any spelling of its id', () => {
  expect(terminalForm('t3')).toBe(terminalForm('T03'))
  expect(terminalForm('T30')).not.toBe(terminalForm('T03'))
  expect(terminalForm('p7 1')).toBe(terminalForm('P7-1'))
  expect(terminalForm('F01')).toBe('F1')
})

it('accepts the name of a box in place of a row', () => {
  expect(readingsOf('Box A, seat 2 lear')).toContainEqual({
    by: 'seat',
    row: 'Box A',
    seat: '2',
    words: ['lear'],
  })
})
