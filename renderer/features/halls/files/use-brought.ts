import { UnreadableFile } from '#shared/files/unreadable'
import { beginningBytes, checkBeginning, openPlanFile, type PlanFile } from '#shared/halls/files/open'
import type { Sentence } from '../../../ui/text'
import { planFilesText as text } from '../../../ui/text/later'
import { bytesOf, useBroughtFile } from '../../../ui/use-brought-file'

/** A file that the user has chosen, dropped or pasted. Neither `file` nor `refusal` is set while it is being read. */
export interface UploadedPlan {
  name: string
  file?: PlanFile
  refusal?: Sentence
}

export const refusalOf = (error: unknown): Sentence =>
  error instanceof UnreadableFile ? text.unreadable[error.reason](error.figure) : text.cannotOpen

async function opened(content: File): Promise<UploadedPlan> {
  const { name, size } = content
  try {
    checkBeginning(size, await bytesOf(content.slice(0, beginningBytes)))
    return { name, file: openPlanFile(await bytesOf(content)) }
  } catch (error) {
    return { name, refusal: refusalOf(error) }
  }
}

export const useBrought = () => useBroughtFile(opened, text.pasted)
