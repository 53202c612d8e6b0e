import type { Exercise, Miss } from '../../training/exercises'

/** Text for training mode. Hints show keys in square brackets. */
export const trainingText = {
  name: 'Training',
  /** Shown on every printout and in the window title. */
  mark: 'TRAINING – NOT VALID',
  nothingIsReal: 'These sales are not real. Do not take any money.',
  leave: 'Leave training',
  entry: {
    about:
      'Practise ten typical sales on a copy of your upcoming performances. Training does not affect real seats, order numbers, cash drawers, cards or reports. Other windows continue to make real sales.',
    start: 'Start training',
    saleOpen: { what: 'A sale is in progress in this window', next: 'Finish it or empty the basket first.' },
    nothingOnSale: {
      what: 'There are no performances to practise on',
      next: 'Ask a manager to put a performance on sale.',
    },
    notStarted: 'Training could not be started',
  },
  over: {
    title: 'This training session has ended',
    body: 'The training data was deleted because the till restarted or this window was disconnected for over a minute.',
    sell: 'Return to live sales',
  },
  /** Replaces the text above in a backup's test copy. */
  backup: {
    name: 'Test copy',
    mark: 'TEST COPY – NOT VALID',
    of: (taken: string) => `Backup from ${taken}. Nothing here is sent or kept.`,
    signIn: (taken: string) => `Backup from ${taken}. Sign in with an account from this backup.`,
    leave: 'End test',
    over: {
      title: 'This test has ended',
      body: 'The test copy was deleted because the till restarted or this window was disconnected for over a minute.',
      sell: 'End test',
    },
  },
  panel: 'Exercises',
  row: (title: string, isDone: boolean) => `${title}: ${isDone ? 'done' : 'to do'}`,
  next: 'Next',
  pin: (pin: string) => `PIN: ${pin}`,
  pinHint: 'In training mode, every supervisor has this PIN.',
  right: (title: string) => `✓ Correct: ${title}`,
  allDone: '✓ You have completed all ten. Well done!',
  exercises: {
    change: {
      title: 'Giving change',
      says: '“One ticket, please. I only have a large note.”',
      hint: 'Press [F1] to add a ticket. Type the value of the note and press [Enter].',
    },
    family: {
      title: 'A family',
      says: '“Two adults and two children, please.”',
      hint: 'Press [2] [F1], then [2] and another price key. Press [Enter] to sell.',
    },
    wheelchair: {
      title: 'A wheelchair user',
      says: '“I use a wheelchair, and my friend is coming with me.”',
      hint: 'Open a seated performance. Press [Alt W] for a wheelchair space, and [Enter] if another zone is offered. Add the next seat with [F1], then press [Enter] to sell.',
    },
    declined: {
      title: 'A declined card',
      says: '“One ticket, by card. … Declined? Then I’ll pay cash.”',
      hint: 'Press [F1], then [F9] to pay by card. Decline it with [Alt N], then press [Enter] to take cash.',
    },
    split: {
      title: 'Cash and card',
      says: '“Two, please. Some in cash, and the rest by card.”',
      hint: 'Press [2] [F1], then [F10]. Type the cash amount and press [Enter]. Press [F9] for the rest, [Enter] to charge the card and [Enter] to approve.',
    },
    reservation: {
      title: 'A reservation',
      says: '“Reserve one for Miller, please.” Later: “I’m Miller, I’ve come for my ticket.”',
      hint: 'Press [F1], then [Ctrl Enter]. Type the name and press [Enter]. Find it again with [Ctrl K] and take payment with [Alt T].',
    },
    exchange: {
      title: 'An exchange',
      says: '“I bought this ticket just now. Can I swap it for a different one?”',
      hint: 'Open a sale under Orders and press [Alt X]. Choose the new seat and press [Enter].',
    },
    refund: {
      title: 'A refund',
      says: '“One of us is ill. Can I return one ticket?”',
      hint: 'Under Orders, open a sale with several tickets. Press [Alt R], the number beside one ticket, then [Enter]. Type the PIN and press [Enter].',
    },
    gift: {
      title: 'A gift card',
      says: '“A gift card for my aunt, please.”',
      hint: 'At the counter, press [Alt A], then [Alt G]. Type the value and press [Enter]. Press [Enter] again to sell.',
    },
    card: {
      title: 'A card payment',
      says: '“One ticket, by card, please.”',
      hint: 'Press [F1], then [F9] to pay by card. Press [Enter] to approve.',
    },
    undo: {
      title: 'A mistake',
      says: '“Oh, wait, that was the wrong day!”',
      hint: 'Sell a ticket, then undo the sale with [Ctrl Z].',
    },
    shift: {
      title: 'Cashing up',
      says: '“Your shift is over. Please count your drawer.”',
      hint: 'Start a shift with [Alt S] if needed. Under Cash drawer, open your drawer, press [Alt C] to count it, and close the shift.',
    },
  } satisfies Record<Exercise, object>,
  misses: {
    notOne: 'The customer wanted one ticket.',
    notFour: 'The family needs four tickets in one sale.',
    samePrice: 'All four tickets were the same price. Use a different price for the children.',
    notCash: 'The customer wanted to pay cash.',
    notCard: 'The customer wanted to pay the full amount by card.',
    noChange: 'That was exact cash. Type the value of the note before pressing Enter.',
    noWheelchair: 'None of these is a wheelchair space.',
    noCompanion: 'The friend needs a seat in the same sale.',
    notDeclined: 'No card was declined in that sale.',
    gaveUp: 'The seats were released, but the customer wanted to pay cash.',
    oneMethod: 'That was not paid partly in cash and partly by card.',
    notReserved: 'That was not a reservation in the customer’s name.',
    noName: 'The reservation needs a name so that you can find it.',
    notCollected: 'The ticket is reserved. Now the customer has come to collect it.',
    notExchanged: 'That was a refund. The customer wanted a different ticket.',
    notRefunded: 'That undid the whole sale. Refund one ticket.',
    allBack: 'You refunded all the tickets. The others still want to come.',
    noGift: 'That sale did not include a gift card.',
    notUndone: 'That was a refund. To correct a mistake, undo the whole sale.',
  } satisfies Record<Miss, string>,
}
