export interface Runtime {
  command: string
  args: string[]
  isFromCondaForge: boolean
}

export function hasDisplay(): boolean
export function obtainElectron(): Promise<Runtime | string>
export function installedElectron(): Runtime | undefined
