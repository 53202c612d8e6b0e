import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

const emailAddress: AuditRule<Facts> = {
  name: 'email-address',
  *findings({ addresses, users, customersMade }) {
    for (const [address, username] of addresses) {
      const userKey = keyspace.user.key(username)
      if (users.get(userKey)?.email?.toLowerCase() !== address)
        yield { keys: [keyspace.email.key(address), userKey], detail: coded.finding.otherAddress(username) }
    }
    for (const userKey of customersMade) {
      const address = users.get(userKey)?.email?.toLowerCase()
      if (address === undefined) continue
      const [username] = keyspace.user.parts(userKey) ?? []
      if (addresses.get(address) !== username)
        yield { keys: [userKey, keyspace.email.key(address)], detail: coded.finding.addressNotKept() }
    }
  },
}

/** A PIN is locked after this many wrong attempts in a row. */
const wrongPinsAtMost = 5

const pinTrail: AuditRule<Facts> = {
  name: 'pin-trail',
  *findings({ users, pinsSet, pinsLastTried }) {
    for (const [key, { hasPin, wrongPins }] of users) {
      if (hasPin && !pinsSet.has(key)) yield { keys: [key], detail: coded.finding.pinSetByNobody() }
      if (wrongPins > wrongPinsAtMost) yield { keys: [key], detail: coded.finding.tooManyPins(wrongPins) }
      else if (wrongPins === wrongPinsAtMost && !pinsLastTried.has(key))
        yield { keys: [key], detail: coded.finding.lockUnrecorded() }
    }
  },
}

const customerLinks: AuditRule<Facts> = {
  name: 'customer-links',
  *findings({ links }) {
    for (const { from, to, back } of links.values())
      if (!links.has(back)) yield { keys: [from, to], detail: coded.finding.oneSided() }
  },
}

const erasure: AuditRule<Facts> = {
  name: 'erasure',
  *findings({ halfErased, keptInvoices, orders }) {
    for (const key of halfErased) yield { keys: [key], detail: coded.finding.halfErased() }
    for (const [key, orderKey] of keptInvoices)
      if (orders.get(orderKey)?.invoice === undefined)
        yield { keys: [key, orderKey], detail: coded.finding.noInvoice() }
  },
}

export const peopleRules = [emailAddress, pinTrail, customerLinks, erasure]
