import { wholePath } from '../base/paths'

/** Where a till writes its summaries. */
export const summaryFolder = wholePath
