import { Card } from '../../ui/card'
import { Page } from '../../ui/page'
import { settingsText } from '../../ui/text/later'
import { PinForm } from './pin-form'

const text = settingsText.pin

/** The page where supervisors set the PIN that they use to give approvals at other users' tills. */
export function PinPage() {
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="w-80">
        <Card title={text.cardTitle}>
          <PinForm />
        </Card>
      </div>
    </Page>
  )
}
