import { useEffect, useState } from 'react'
import type { DrawersState } from '#shared/drawers/contract'
import type { Drawer } from '#shared/drawers/shift'
import { useBill, useTill } from '../../../sale/page-till'
import {
  askAtCounter,
  type DrawerQuestion as Question,
  useDrawerQuestion,
  useDrawers,
} from '../../../stores/drawers'
import { useUser } from '../../../stores/session'
import { drawerText } from '../../../ui/text/later'
import { NoSaleForm } from '../../drawers/no-sale-form'
import { OpeningForm } from '../../drawers/opening-form'
import { PaperNumbersForm } from '../../drawers/paper-numbers-form'
import { traysToPutIn } from '../../drawers/rules/trays'
import { tellStart } from '../../drawers/started'
import { useTender } from '../tender/tender-store'
import { shiftToResume } from './acts'

const leave = () => askAtCounter(undefined)

/** The cash drawer forms. They replace the payment methods, so the basket or order stays visible. */
export function DrawerQuestion() {
  const question = useDrawerQuestion(state => state.question)
  const venue = useDrawers()
  // A pending sale must not be submitted after the cashier has left this screen.
  useEffect(() => leave, [])
  if (!question || !venue) return null
  return (
    <div className="border-line border-t bg-sunken px-4 py-3">
      <LeaveOnChange question={question} />
      {question.is === 'shift' ? (
        <AskShift venue={venue} question={question} />
      ) : question.is === 'paper' ? (
        <AskPaper tills={venue.asksOwnPaperOf} />
      ) : (
        <NoSaleForm onLeave={leave} />
      )}
    </div>
  )
}

/** Closes the prompt if the cashier carries on selling, so that a pending sale is not submitted for a different basket. */
function LeaveOnChange({ question }: { question: Question }) {
  const { totalMinor, ticketCount } = useBill()
  const now = [
    totalMinor,
    ticketCount,
    useTill(({ sale }) => sale.step),
    useTender(({ panel }) => panel),
  ].join()
  const [asked] = useState(now)
  useEffect(() => {
    if (now === asked) return
    if (question.is === 'shift') tellStart({ is: 'left' })
    leave()
  }, [now, asked, question])
  return null
}

/** It takes a while to find the printed documents, so the sale is not resubmitted automatically afterwards. */
function AskPaper({ tills }: { tills: string[] | undefined }) {
  useEffect(() => {
    if (!tills) leave()
  }, [tills])
  return tills && <PaperNumbersForm tills={tills} takesFocus onLeave={leave} />
}

function AskShift({ venue, question }: { venue: DrawersState; question: Question & { is: 'shift' } }) {
  const { go, isStep } = question
  const resumed = shiftToResume()?.drawer
  const isResumed = ({ number }: Drawer) => Number(number === resumed)
  const trays = traysToPutIn(venue, useUser()?.username).sort(
    (one, other) => isResumed(other) - isResumed(one),
  )
  const { needed, dayOver, confirm } = drawerText.opening.waiting[isStep ? 'step' : 'sale']
  return (
    <OpeningForm
      venue={venue}
      trays={trays}
      waiting={go && { why: venue.here === undefined ? needed : dayOver, confirm }}
      onLeave={leave}
      onDone={() => {
        if (useDrawerQuestion.getState().question !== question) return
        go?.()
        leave()
      }}
    />
  )
}
