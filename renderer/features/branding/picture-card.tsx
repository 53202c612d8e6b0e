import { useRef } from 'react'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { brandingText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { usePicture } from '../../ui/use-picture'
import { uploadOf } from './upload'
import { useBranding } from './use-branding'

const readPicture = (input: { hash: string }) => terminal.branding.picture(input)

/** Shows, replaces and removes a production's picture or, without a production, the logo. Changes are saved at once. */
export function PictureCard({ productionId }: { productionId?: string }) {
  const isLogo = productionId === undefined
  const { answer, state, run } = useBranding()
  const hash = isLogo ? answer?.logo : answer?.pictures?.[productionId]?.small
  const url = usePicture(hash, readPicture)
  const input = useRef<HTMLInputElement>(null)
  const save = useAction(async (file?: File) => {
    const base64 = file ? await uploadOf(file, isLogo ? 'image/png' : 'image/jpeg') : null
    if (isLogo) await terminal.branding.setLogo({ base64 })
    else await terminal.branding.setPicture({ productionId, base64 })
    await run()
  })
  const title = isLogo ? text.settings.logo : text.picture
  return (
    <Card title={title}>
      <div className="flex flex-wrap items-start gap-3 p-4">
        <div className="grid aspect-40/21 w-48 grid-cols-1 grid-rows-1 place-items-center overflow-hidden rounded-control border border-line bg-sunken text-ink-soft">
          {url && (
            <img src={url} alt={title} className={isLogo ? 'size-full bg-[#fff] object-contain p-3' : ''} />
          )}
          {answer && !hash && text.none}
        </div>
        <div className="grid grow basis-52 gap-2">
          <p className="text-ink-soft">{isLogo ? text.logoHint : text.pictureHint}</p>
          <div className="flex flex-wrap gap-2">
            <Button busy={save.busy} onClick={() => input.current?.click()}>
              {text.choose}
            </Button>
            {hash && <Button onClick={() => void save.run()}>{text.remove}</Button>}
          </div>
        </div>
        <input
          ref={input}
          type="file"
          accept="image/jpeg,image/png"
          hidden
          onChange={({ target }) => {
            const file = target.files?.[0]
            target.value = ''
            if (file) void save.run(file)
          }}
        />
        <div className="w-full empty:hidden">
          <FailureCallout state={state.status === 'failed' ? state : save.state} />
        </div>
      </div>
    </Card>
  )
}
