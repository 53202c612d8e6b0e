import { counted, isOne } from '../format'

/** Text for the page on which a manager defines the venue's own payment methods. */
export const paymentMethodsText = {
  title: 'Payment methods',
  intro: 'Payment methods besides cash, cards, gift cards and transfers. They give no change.',
  none: 'No other payment methods yet.',
  needsFormatVersion: 'Older tills would refund these payments in cash.',
  starts: {
    cheque: { name: 'Cheque', reference: 'Cheque number', accountName: 'Undeposited funds' },
    scheme: { name: 'Voucher scheme', reference: 'Voucher number', accountName: 'Voucher scheme clearing' },
  },
  startFrom: 'Start from',
  newTitle: 'New payment method',
  name: 'Name',
  reference: 'Reference',
  references: { required: 'Required', optional: 'Optional', none: 'None' },
  label: 'Reference label',
  refundRoute: 'Refunds',
  routes: { same: 'By the same method', transfer: 'By transfer', cash: 'In cash' },
  account: 'Clearing account',
  accountName: 'Account name',
  add: 'Add method',
  save: 'Save method',
  change: 'Edit',
  changeOne: (name: string) => `Edit ${name}`,
  cancel: 'Cancel',
  retired: 'Retired',
  retire: 'Retire method',
  restore: 'Accept again',
  stillDue: (name: string, orders: number) =>
    `${counted(orders, 'order')} paid by ${name} ${isOne(orders) ? 'has' : 'have'} a refund due. Refunds can still be paid after you retire the method.`,
}
