import type { Exercise, Miss } from '../../training/exercises'

/** The training mode. In a hint, a key stands in square brackets. */
export const trainingText = {
  name: 'Training',
  /** On every paper, and in the window's title. */
  mark: 'TRAINING – NOT VALID',
  nothingIsReal: 'Nothing here is sold for real. Take no money.',
  leave: 'Leave training',
  entry: {
    about:
      'Practise on a copy of the next performances, with ten sales to try. No real seat, number, drawer or card is touched, and no report shows it. Other windows go on selling for real.',
    start: 'Start training',
    saleOpen: { what: 'A sale is open in this window', next: 'Finish it or empty the basket first.' },
    nothingOnSale: {
      what: 'Nothing is on sale to practise on',
      next: 'Ask a manager to put a performance on sale.',
    },
    notStarted: 'The training did not start',
  },
  over: {
    title: 'This training is over',
    body: 'Its copy was deleted, because the till was restarted or this window was away for over a minute.',
    sell: 'Sell for real',
  },
  panel: 'Exercises',
  row: (title: string, isDone: boolean) => `${title}: ${isDone ? 'done' : 'open'}`,
  next: 'Next',
  pin: (pin: string) => `PIN: ${pin}`,
  pinHint: 'In a training, every supervisor has this PIN.',
  right: (title: string) => `✓ Right: ${title}`,
  allDone: '✓ All ten are right. Well done!',
  exercises: {
    change: {
      title: 'Change',
      says: '“One ticket, please. I only have a large note.”',
      hint: '[F1] adds a ticket. Type the note’s value, then [Enter].',
    },
    family: {
      title: 'A family',
      says: '“Two adults and two children, please.”',
      hint: '[2] [F1], then [2] and the key of another price. [Enter] sells.',
    },
    wheelchair: {
      title: 'A wheelchair',
      says: '“I use a wheelchair, and my friend is coming with me.”',
      hint: 'Open a performance with seats. [Alt W] holds the place; if it offers another zone, [Enter] takes that. [F1] adds the seat beside it. [Enter] sells.',
    },
    declined: {
      title: 'A declined card',
      says: '“One, by card. … Declined? Then I’ll pay cash.”',
      hint: '[F1], [F9] for the card. [Alt N] declines it. [Enter] takes cash instead.',
    },
    split: {
      title: 'Cash and card',
      says: '“Two, please. Some in cash, and the rest by card.”',
      hint: '[2] [F1], [F10]. Type the cash, [Enter]. [F9] for the rest, [Enter] asks the card, [Enter] approves.',
    },
    reservation: {
      title: 'A reservation',
      says: '“Keep one for Miller, please.” Later: “I’m Miller, I’ve come for my ticket.”',
      hint: '[F1], [Ctrl Enter], the name, [Enter]. Then find the name with [Ctrl K], and take the money with [Alt T].',
    },
    exchange: {
      title: 'An exchange',
      says: '“I bought this ticket just now. Can I have another one instead?”',
      hint: 'Open a sale under Orders. [Alt X], choose the new place at the counter, [Enter].',
    },
    refund: {
      title: 'A refund',
      says: '“One of us is ill. Can I give one ticket back?”',
      hint: 'Open a sale of several tickets under Orders. [Alt R], the digit of one ticket, [Enter]. Type the PIN, [Enter].',
    },
    gift: {
      title: 'A gift card',
      says: '“A gift card for my aunt, please.”',
      hint: 'At the counter: [Alt A], [Alt G], type its value, [Enter]. Another [Enter] sells.',
    },
    card: {
      title: 'By card',
      says: '“One ticket, by card, please.”',
      hint: '[F1], [F9] for the card. [Enter] approves it.',
    },
    undo: {
      title: 'A slip',
      says: '“Oh, stop, that was the wrong day!”',
      hint: 'Sell a ticket, then take the sale back with [Ctrl Z].',
    },
    shift: {
      title: 'Closing the drawer',
      says: '“Your shift is over. Please count your drawer.”',
      hint: '[Alt S] starts a shift, if you have none. Under Drawer, open yours, count it with [Alt C], and close it.',
    },
  } satisfies Record<Exercise, object>,
  misses: {
    notOne: 'The customer wanted one ticket.',
    notFour: 'The family needs four tickets in one sale.',
    samePrice: 'All four paid the same price. The children have their own.',
    notCash: 'The customer wanted to pay cash.',
    notCard: 'The customer wanted to pay all of it by card.',
    noChange: 'That was exact cash. Type the note’s value before Enter.',
    noWheelchair: 'None of these is a wheelchair place.',
    noCompanion: 'The friend needs a seat in the same sale.',
    notDeclined: 'No card was declined in that sale.',
    gaveUp: 'The places were released, but the customer wanted to pay cash.',
    oneMethod: 'That was not paid partly in cash and partly by card.',
    notReserved: 'That was not a reservation on a name.',
    noName: 'The reservation has no name to find it by.',
    notCollected: 'Reserved. Now the customer comes to collect it.',
    notExchanged: 'That gave money back. The customer wanted another ticket.',
    notRefunded: 'That undid the whole sale. Refund one ticket.',
    allBack: 'All tickets came back. The others still want to come.',
    noGift: 'That sale has no gift card.',
    notUndone: 'That was a refund. A slip is undone as a whole.',
  } satisfies Record<Miss, string>,
}
