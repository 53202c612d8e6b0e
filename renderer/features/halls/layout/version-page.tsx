import { useMemo } from 'react'
import { useLocation } from 'wouter'
import type { PlanVersionId } from '#shared/events/event'
import { unpackPlan } from '#shared/halls/packed'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { hallsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { draftFrom } from '../draft-from'
import { HallEditor } from '../editor/hall-editor'
import { ExportMenu } from '../files/export-menu'
import { layoutPath } from '../paths'
import { FailureBanner } from './banners'
import { PlanPage, titleOf, VersionState, WithLayout } from './plan-page'

/** An earlier version of a layout, which can be viewed, exported or used to start a new draft. */
export function VersionPage({ hallId, layoutId, version }: PlanVersionId) {
  const id = { hallId, layoutId }
  const [, navigate] = useLocation()
  const { answer, state } = useRead(
    () => terminal.halls.read({ ...id, version }),
    `${layoutPath(id)}/${version}`,
  )
  const plan = useMemo(() => answer && unpackPlan(answer.pieces), [answer])
  const restoring = useAction(async () => {
    if (answer) await draftFrom(answer, id)
    navigate(layoutPath(id))
  })
  const failed = [state, restoring.state].find(one => one.status === 'failed')
  return (
    <WithLayout {...id}>
      {found => {
        const { versions } = found.layout
        const row = versions.find(one => one.version === version)
        return (
          <PlanPage
            title={titleOf(found)}
            state={row && <VersionState state={row.state} says={hallsText.version(version)} />}
            actions={
              plan && (
                <>
                  <ExportMenu plan={plan} name={`${titleOf(found)} ${version}`} />
                  {versions[0]?.state !== 'draft' && (
                    <Button busy={restoring.busy} onClick={() => restoring.run()}>
                      {hallsText.layout.restore}
                    </Button>
                  )}
                </>
              )
            }
            banners={<FailureBanner failure={failed?.failure} />}
          >
            {plan && <HallEditor plan={plan} licensedCapacity={found.hall.licensedCapacity} />}
          </PlanPage>
        )
      }}
    </WithLayout>
  )
}
