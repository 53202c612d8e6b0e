import { z } from 'zod'

/** Who may do what. A manager may do what a cashier may, an admin what a manager may; a customer only their own. */
export const role = z.enum(['customer', 'cashier', 'manager', 'admin'])
export type Role = z.infer<typeof role>

/**
 * Who may call a procedure. At a page of the staff: anyone, any signed-in user, or a user with at least this role.
 * `audience`: the pages of the kiosk, which may call nothing else.
 */
export type RequiredRole = 'audience' | 'anyone' | 'signed-in' | Exclude<Role, 'customer'>

const rank: Record<Role, number> = { customer: 0, cashier: 1, manager: 2, admin: 3 }

/** Whether the role `has` (undefined if nobody is signed in) meets the requirement `needs` at a page of the staff. */
export function mayCall(needs: RequiredRole, has: Role | undefined): boolean {
  if (needs === 'anyone') return true
  if (has === undefined || needs === 'audience') return false
  return needs === 'signed-in' || rank[has] >= rank[needs]
}
