import { expect, it } from 'vitest'
import { phoneLink } from './phone-link'

it.each([
  ['021 555 0199 ext. 2', 'tel:0215550199'],
  ['Tel. +44 (0)20 7946-0000', 'tel:+442079460000'],
  ['(212) 555-0100 or (212) 555-0101', 'tel:2125550100'],
])('dials only the first number in %s', (text, link) => expect(phoneLink(text)).toBe(link))
