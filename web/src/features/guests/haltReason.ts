/** What makes a virtual machine stand still although nobody wants that, by QEMU's words, and what helps. */
const halts: Readonly<Record<string, { readonly why: string; readonly cure: string }>> = {
  'io-error': { why: 'its storage is full or fails', cure: 'See to the storage, then resume it.' },
  'internal-error': { why: 'QEMU met an error', cure: 'Stop it, and start it again.' },
  'guest-panicked': { why: 'its system has crashed', cure: 'Stop it, and start it again.' },
  watchdog: { why: 'its watchdog has stopped it', cure: 'Look at its console, then resume it.' },
}

/** Null while it runs, is off, or was merely paused. */
export const getHaltReason = ({ halt }: { readonly halt: string | null }) =>
  halt === null ? null : (halts[halt] ?? null)
