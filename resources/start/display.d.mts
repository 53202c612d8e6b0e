export function startVirtualDisplay(): Promise<{ env: Record<string, string>; stop(): void } | undefined>
