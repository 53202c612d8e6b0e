/** How people ask for everyday tasks, where the words alone would lead to another part of the manual first. */
export const askedAs: Record<string, string[]> = {
  'counter/selling#your-first-sale': ['student', 'concession', 'receipt', 'sign out', 'log out'],
  'counter/selling#prices-and-extras': ['sell gift card'],
  'counter/selling#card': ['credit card', 'debit card'],
  'counter/selling#all-keys': ['shortcuts', 'keyboard'],
  'counter/after-the-sale#find-the-order': ['email tickets'],
  'counter/after-the-sale#collect-or-change-a-reservation': [
    'pick up',
    'cancel reservation',
    'unpaid invoice',
  ],
  'counter/after-the-sale#refund-or-void': ['money back'],
  'counter/after-the-sale#exchange-tickets': ['change seats', 'change date'],
  'counter/after-the-sale#reprint-or-correct-a-payment': ['lost ticket', 'wrong change'],
  'counter/drawer#cash-up-count-and-close': ['close till', 'end shift', 'end of day'],
  'office/reports#find-the-right-report': ['pace', 'sold out'],
  'office/events#create-an-event': ['new event', 'presale'],
  'office/events#change-an-event-or-a-production': ['change price'],
  'office/events#postpone-an-event': ['guest list', 'attendee list'],
  'operating/staff#set-a-pin-or-replace-a-locked-one': ['forgot pin', 'forgotten pin'],
}
