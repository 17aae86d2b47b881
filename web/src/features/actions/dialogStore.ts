import { type ActionDialog, setActionDialog } from './store.ts'

export type { ActionDialog }

/** Opens an action's dialog over the current page. */
export const openActionDialog = (dialog: ActionDialog): void => setActionDialog(dialog)
