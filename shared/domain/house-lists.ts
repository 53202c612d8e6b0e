const plain = (name: string) => name.trim().normalize().toLowerCase()

/** Whether a cashier could not tell two names apart. */
export const isSameName = (a: string, b: string): boolean => plain(a) === plain(b)
