import { z } from 'zod'

/** Managers have all cashier permissions, and admins have all manager permissions. Customers can only access their own data. */
export const role = z.enum(['customer', 'cashier', 'manager', 'admin'])
export type Role = z.infer<typeof role>

/**
 * Who is allowed to call a procedure. For staff pages, this is anyone, any signed-in user, or a user with at least the
 * given role. `audience` is for kiosk pages, which cannot call any other procedures.
 */
export type RequiredRole = 'audience' | 'anyone' | 'signed-in' | Exclude<Role, 'customer'>

const rank: Record<Role, number> = { customer: 0, cashier: 1, manager: 2, admin: 3 }

/** Whether the role `has` (undefined if nobody is signed in) meets the requirement `needs` on a staff page. */
export function mayCall(needs: RequiredRole, has: Role | undefined): boolean {
  if (needs === 'anyone') return true
  if (has === undefined || needs === 'audience') return false
  return needs === 'signed-in' || rank[has] >= rank[needs]
}
