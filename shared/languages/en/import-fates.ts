import type { ImportOutcome } from '../../imports/fates'

/** The outcome of a row, as shown in the import preview. */
export const fates: Record<ImportOutcome, string> = {
  new: 'New',
  namesake: 'New, beside somebody of the same name',
  changed: 'Changed or completed',
  joins:
    'New, in an order that keeps its tickets for a performance which this file lacks. If they have moved, change the answer below',
  'may-have-moved':
    'New, although their buyer has as many tickets for another date of the show, which this file lacks. Both then count, with their deposits. If they have moved, answer that the file is right for all coming performances',
  'same-number':
    'New, although a customer of another name has this customer number. If they are one, merge them afterwards',
  'same-address':
    'New, but somebody else has the email address, so it goes into the notes. If they are one, merge them afterwards',
  'shares-code':
    'New, but a gift card shares its code with a ticket or a voucher. A scan means the gift card; only outside a sale does it mean a ticket',
  'like-code':
    'New, although an earlier file had the same code with more or fewer zeros in front. If they are one card, mend the file, or take the earlier import back',
  'unpaid-again':
    'Paid in an earlier file, but not in this one: they become reservations, and the door refuses them until they are paid. Check that this file is the newer one',
  replaces: 'Changed: their orders lose tickets that this file lacks',
  'other-refund':
    'Cancelled, for another sum than they cost. The other tickets of that sale bear the difference. If it has none left, the difference is in no books here',
  'came-in-part':
    'Cancelled or missing in the file, but a part of the party has come in: those tickets stay sold, and the others are cancelled',
  final: 'Here already; this row marks the list as final, if all its seats come in',
  same: 'Here already',
  'paid-here': 'Not paid in the file, but paid here since, in whole or in part',
  kept: 'Different here, and left as they are',
  'still-on':
    'Cancelled or not on sale in the file, but still on sale here, because they have guests or were changed here. Cancel or postpone them yourself',
  revived:
    'Valid again, although an earlier file had blocked or ended them. If they are still lost, mend the file',
  'other-card':
    'The house has issued a card with that code itself, and it stays as it is. If the file’s is another one, issue a new card for its balance',
  'used-in-both':
    'Used here, and the file has just as little left. Unless the file is this house’s export, check that they were not spent in both systems',
  'unpaid-here': 'Paid in the file, but their reservation was changed here: check the payment',
  'refunded-twice':
    'Cancelled in the file, and refunded here too: check that the guest was not paid twice. If an agency sold them, it still owes them',
  'owes-rest':
    'Cancelled in the file, but here the agency has refunded only a part of their price, and still owes the rest',
  'still-due':
    'Cancelled in the file, and their money is still due back here. If an agency has paid it, press “It has refunded…”. If the old system has, pay it back on the order as a transfer with that reference, and tell your accountant',
  'has-deposit':
    'Cancelled in the file, but they have a deposit: release each at the counter, and the deposit is due back. If the old system has paid it back or moved it, put 0 under the sum paid',
  'came-in':
    'Cancelled, moved or unpaid in the file, but the guest has come in: they stay sold, on their seats',
  'takes-hold': 'New: the tickets shown take seats that the house holds, and those holds end',
  'changed-beyond':
    'Changed: the tickets shown take seats that the house holds, or that are not in the agency’s quota',
  'beyond-quota':
    'New, but not in the agency’s quota, or reported only after that was taken back: the tickets shown take places of the house',
  noted: 'Cancelled or over: they are kept only so that the counter and the door can say so',
  void: 'Cancelled or over: they count for nothing',
  refused: 'Refused by the house, as said above',
}
