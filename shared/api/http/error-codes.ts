import type { z } from 'zod'
import { type RefusalCode, refusals } from '../../contract/refusals'
import { type ApiErrorCode, apiErrors } from './errors'
import type { ApiOperation, OperationName } from './index'

/* The errors that each call can return. The test clients fail on any error that is not listed for its call. */

export type ErrorCode = ApiErrorCode | RefusalCode

const errors = { ...refusals, ...apiErrors }
export const statusOfCode = (code: ErrorCode): number => errors[code].status

export const codesOfReading: ErrorCode[] = [
  'BAD_REQUEST',
  'KEY_UNKNOWN',
  'KEY_IN_ADDRESS',
  'KEY_NOT_FOR_THIS',
  'TOO_MANY_CALLS',
  'FAILED',
  'UNREADABLE',
  'CLUSTER_REFUSED',
  'STARTING',
  'NO_QUORUM',
  'RECOVERING',
  'LOCKED_AFTER_RESTORE',
]

export const codesOfWriting: ErrorCode[] = [
  ...codesOfReading,
  'BODY_UNREADABLE',
  'BODY_TOO_LARGE',
  'CALL_ID_MISSING',
  'CALL_ID_REUSED',
  'CALL_RUNNING',
  'EDITED_MEANWHILE',
  'UPDATE_NEEDED',
  'HOUSE_NOT_RAISED',
  'OUTCOME_UNKNOWN',
  'STORAGE_FULL',
  'DISK_FAILED',
]

type ByField = Partial<Record<string, ErrorCode[]>>

/** The errors that an input field can cause in any call. */
const ofField: ByField = {
  eventId: ['NOT_FOUND'],
  orderId: ['NOT_FOUND'],
  customerId: ['NOT_FOUND'],
  holdId: ['HOLD_EXPIRED'],
  session: ['NOT_SIGNED_IN'],
  vouchers: ['VOUCHER_UNUSABLE'],
}

/** The additional errors that a field can cause in a write call. */
const ofWrittenField: ByField = {
  orderId: ['ORDER_IS', 'DISCARDED_AFTER_RESTORE'],
  holdId: ['NOT_FOUND', 'BASKET_CHANGED', 'BASKET_TAKEN'],
  tickets: [
    'NOT_FOUND',
    'SEAT_TAKEN',
    'SOLD_OUT',
    'NOT_ON_SALE',
    'PRICE_CHANGED',
    'LIMIT_EXCEEDED',
    'ONE_CURRENCY',
    'SHARE_USED_UP',
  ],
  payments: ['PAYMENT_WRONG', 'GIFT_TOO_LOW', 'VOUCHER_UNUSABLE', 'NOT_ON_SALE', 'APPROVAL_NEEDED'],
}

const ofMailedCode: ErrorCode[] = [
  'MAIL_CODE_WRONG',
  'MAIL_CODE_OVER',
  'EMAIL_TAKEN',
  'ACCOUNT_MERGED',
  'ACCOUNT_DISABLED',
  'TOO_MANY_LINKED',
]
const ofPassword: ErrorCode[] = ['PASSWORD_WRONG', 'SIGN_IN_PAUSED']

const ofOperation: { [Name in OperationName]?: ErrorCode[] } = {
  createEvent: ['NOT_FOUND', 'IN_THE_PAST', 'LIMIT_EXCEEDED'],
  getSales: ['REPORTS_NOT_READY'],
  createOrder: ['PRICE_NOT_MET', 'ORDER_EXISTS', 'ORDER_ABANDONED', 'IN_THE_PAST', 'DISCARDED_AFTER_RESTORE'],
  extendHold: ['HELD_LONG_ENOUGH'],
  giveUpTickets: ['APPROVAL_NEEDED', 'NOT_ITS_TICKETS'],
  createRefund: ['NOT_DUE'],
  mailOrder: ['HOUSE_SENDS_NO_MAIL', 'NO_MAIL_ADDRESS'],
  createPayment: ['TOO_LATE'],
  cancelOrder: ['APPROVAL_NEEDED', 'TOO_LATE', 'INVOICED'],
  listTickets: ['ORDER_IS', 'TICKET_KEY_REVOKED'],
  getTicketsPdf: ['ORDER_IS', 'TICKET_KEY_REVOKED'],
  createCustomer: ['EMAIL_TAKEN'],
  sendAddressCode: [...ofPassword, 'NO_MAIL_CODES', 'MAIL_CODE_PAUSED', 'EMAIL_UNCONFIRMED'],
  confirmAddress: [...ofMailedCode, 'EMAIL_UNCONFIRMED'],
  sendPasswordCode: ['NO_MAIL_CODES', 'MAIL_CODE_PAUSED'],
  resetPassword: [...ofMailedCode, 'NOT_FOUND'],
  changePassword: ofPassword,
  signUp: ['EMAIL_TAKEN'],
  signIn: ['SIGN_IN_FAILED', 'SIGN_IN_PAUSED', 'ACCOUNT_DISABLED', 'ACCOUNT_MERGED'],
}

export function errorCodesOf({ procedure, servedBy, writes }: ApiOperation): ErrorCode[] {
  const fields = Object.keys((procedure['~orpc'].inputSchema as z.ZodObject).shape)
  const by = (table: ByField) => fields.flatMap(field => table[field] ?? [])
  const usual = writes ? [...codesOfWriting, ...by(ofWrittenField)] : codesOfReading
  return [...new Set([...usual, ...by(ofField), ...(ofOperation[servedBy] ?? [])])]
}
