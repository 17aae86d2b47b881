import { openActionDialog } from '../dialogStore.ts'
import type { ResourceAction } from '../resourceActions.ts'
import { runTool } from './runTool.ts'

/** Opens the action's dialog if it has one, and otherwise runs it. */
export function startAction(action: ResourceAction): void {
  if (action.dialog) {
    openActionDialog(action.dialog)
  } else {
    void runTool(action)
  }
}
