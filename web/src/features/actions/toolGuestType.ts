import type { GuestView } from '../../contract/hubs.gen.ts'

/** The only type of guest that a tool applies to, as its name says, or null. */
export function getToolGuestType(tool: string): GuestView['type'] | null {
  if (/_vm(_|$)/.test(tool)) {
    return 'vm'
  }
  return /_container(_|$)/.test(tool) ? 'container' : null
}
