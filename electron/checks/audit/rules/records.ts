import { isAction } from '#shared/contract/actions'
import { coded } from '#shared/languages/coded'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { keyspace } from '../../../data/keyspace'
import { byHandText, type Facts, ownersOf } from '../reading/facts'
import type { AuditRule } from '../rule'

const numberRecord: AuditRule<Facts> = {
  name: 'number-record',
  *findings({ orders, numberRecords, chains, allSequences, evidence }) {
    for (const { key, number, receipts, invoice, createRevision, terminalId } of orders.values())
      for (const text of [
        ...(terminalId === tillElsewhere ? [] : [number]),
        ...receipts,
        ...(invoice === undefined ? [] : [invoice]),
      ]) {
        if (!evidence.isDue('numbers', text.slice(0, text.lastIndexOf('-')), createRevision)) continue
        const record = numberRecords.get(text)
        if (!record) yield { keys: [key], detail: coded.finding.numberUnrecorded(text) }
        else if (record.subject !== key)
          yield { keys: [key, record.key], detail: coded.finding.foundElsewhere(text, record.subject) }
      }
    for (const [terminalId, { key, given, createRevision }] of chains) {
      const sequences = allSequences.get(terminalId)
      if (!sequences || !evidence.isDue('numbers', terminalId, createRevision)) continue
      const inLedger = [sequences.lastOrder, sequences.lastReceipt, sequences.lastInvoice].join(', ')
      const inRecord = [given.order, given.receipt, given.invoice].join(', ')
      if (inLedger !== inRecord)
        yield {
          keys: [keyspace.ledger.key(terminalId), key],
          detail: coded.finding.lastNumbersDiffer(inLedger, inRecord),
        }
    }
  },
}

const orderSteps: AuditRule<Facts> = {
  name: 'order-steps',
  *findings({ orders, steps }) {
    for (const { key, steps: said } of orders.values())
      for (const { recordKey, action, operationId } of said) {
        const record = steps.get(recordKey)
        // A split is recorded by the new reservation, which has the same id as the step.
        const isTold = isAction(action, 'reservation-split')
          ? orders.has(keyspace.order.key(operationId))
          : record?.action === action && record.operationId === operationId
        if (!isTold) yield { keys: [key, recordKey], detail: coded.finding.stepUnrecorded(recordKey, action) }
      }
    for (const [recordKey, { subject, operationId, action }] of steps)
      if (!orders.get(subject)?.operations.includes(operationId))
        yield { keys: [recordKey, subject], detail: coded.finding.noStep(action, subject) }
  },
}

const priceByHand: AuditRule<Facts> = {
  name: 'price-by-hand',
  *findings(facts) {
    for (const { key, byHand } of ownersOf(facts))
      for (const line of byHand)
        if (line.reason.trim() === '') yield { keys: [key], detail: coded.finding.priceWithoutReason() }
        else if (!facts.pricedByHand.has(byHandText(line)))
          yield { keys: [key], detail: coded.finding.priceUnrecorded(line.approvedBy) }
  },
}

export const recordRules = [numberRecord, orderSteps, priceByHand]
