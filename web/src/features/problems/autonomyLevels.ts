/** The choices of "Automatic fixes" in the wizard and the settings, indexed by level. */
export const AUTONOMY_LEVELS: readonly { readonly name: string; readonly description: string }[] = [
  { name: 'Record only', description: 'Records problems without sending notifications.' },
  { name: 'Notify', description: 'Sends notifications and applies no fixes.' },
  { name: 'Ask first', description: 'Proposes a fix and waits for approval.' },
  {
    name: 'Fix and notify',
    description: 'Applies non-destructive fixes, such as restarting a crashed guest, and notifies you.',
  },
  {
    name: 'Fix and report daily',
    description: 'Applies non-destructive fixes and lists them in the daily digest.',
  },
]
