import { createHash } from 'node:crypto'
import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'
import { gapsIn } from './numbers'

const signaturePaper: AuditRule<Facts> = {
  name: 'signature-paper',
  *findings({ drawers: { signing } }) {
    for (const { key, terminalId, record, hash } of signing.signatures) {
      // A sale may also have a signature if it was made while the device was being enabled.
      if (record < (signing.since.get(terminalId) ?? 0)) continue
      const paper = signing.papers.get(key)
      if (paper?.record !== record || paper.hash !== hash)
        yield { keys: [key], detail: coded.finding.unrecorded() }
    }
  },
}

const signatureValue: AuditRule<Facts> = {
  name: 'signature-value',
  *findings({ drawers: { signing } }) {
    for (const { key, terminalId, signed, at, hash } of signing.signatures) {
      // A certified device's signature can be verified only with its manufacturer's key.
      if (!signed || (signed.hasLegalValue && !signed.serial.startsWith('STAND-IN-'))) continue
      const text = `STAND-IN-${terminalId}\n${signed.counter}\n${at}\n${hash}`
      if (signed.value !== createHash('sha256').update(text).digest('hex'))
        yield { keys: [key], detail: coded.finding.hashWrong() }
    }
  },
}

const signatureCounters: AuditRule<Facts> = {
  name: 'signature-counters',
  *findings({ drawers: { signing } }) {
    const tills = signing.signatures.map(({ terminalId }) => terminalId)
    for (const till of new Set([...signing.lastCounters.keys(), ...tills])) {
      const given = signing.signatures
        .filter(({ terminalId }) => terminalId === till)
        .flatMap(({ key, signed }) => (signed ? { key, from: signed.counter, n: signed.counter } : []))
        .sort((a, b) => a.n - b.n)
      yield* gapsIn(given, signing.lastCounters.get(till) ?? 0, keyspace.signer.key(till), 'signature')
    }
  },
}

export const signatureRules = [signaturePaper, signatureValue, signatureCounters]
