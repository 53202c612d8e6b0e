import { keyspace } from '../../keyspace'
import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const emailAddress: Rule<Facts> = {
  name: 'email-address',
  sentence:
    'An address in small letters names the user who has it; a customer whom a counter made with one has its key.',
  *findings({ addresses, users, customersMade }) {
    for (const [address, username] of addresses) {
      const userKey = keyspace.user.key(username)
      if (users.get(userKey)?.email?.toLowerCase() !== address)
        yield { keys: [keyspace.email.key(address), userKey], detail: `${username} has another address` }
    }
    for (const userKey of customersMade) {
      const address = users.get(userKey)?.email?.toLowerCase()
      if (address === undefined) continue
      const [username] = keyspace.user.parts(userKey) ?? []
      if (addresses.get(address) !== username)
        yield { keys: [userKey, keyspace.email.key(address)], detail: 'its address is not kept for it' }
    }
  },
}

/** This many wrong PINs in a row lock the PIN. */
const wrongPinsAtMost = 5

const pinTrail: Rule<Facts> = {
  name: 'pin-trail',
  sentence:
    'A PIN was set by somebody whom an audit record names; one that is locked has its last try recorded.',
  *findings({ users, pinsSet, pinsLastTried }) {
    for (const [key, { hasPin, wrongPins }] of users) {
      if (hasPin && !pinsSet.has(key)) yield { keys: [key], detail: 'nobody is named who set its PIN' }
      if (wrongPins > wrongPinsAtMost) yield { keys: [key], detail: `${wrongPins} wrong PINs were looked at` }
      else if (wrongPins === wrongPinsAtMost && !pinsLastTried.has(key))
        yield { keys: [key], detail: 'its PIN is locked, and no record tells of the last try' }
    }
  },
}

const customerLinks: Rule<Facts> = {
  name: 'customer-links',
  sentence:
    'The members of a household name each other, and so do a double and the customer it was merged into.',
  *findings({ links }) {
    for (const { from, to, back } of links.values())
      if (!links.has(back)) yield { keys: [from, to], detail: 'only one of them names the other' }
  },
}

const erasure: Rule<Facts> = {
  name: 'erasure',
  sentence: 'An erased customer has no personal data, and an address that is kept belongs to an invoice.',
  *findings({ halfErased, keptInvoices, orders }) {
    for (const key of halfErased) yield { keys: [key], detail: 'it is erased, and still has personal data' }
    for (const [key, orderKey] of keptInvoices)
      if (orders.get(orderKey)?.invoice === undefined)
        yield { keys: [key, orderKey], detail: 'there is no such invoice' }
  },
}

export const peopleRules = [emailAddress, pinTrail, customerLinks, erasure]
