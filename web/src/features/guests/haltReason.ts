export interface HaltReason {
  /** Replaces the status, such as "Paused". */
  readonly label: string
  readonly cause: string
  readonly fix: string
}

/** The QEMU run states in which a VM is halted by a fault. */
const HALT_REASONS: Readonly<Record<string, HaltReason>> = {
  'io-error': {
    label: 'I/O error',
    cause: 'its storage is full or failing',
    fix: 'Free up space or repair the storage, then click Resume.',
  },
  'internal-error': {
    label: 'QEMU error',
    cause: 'QEMU reported an internal error',
    fix: 'Stop the VM and start it.',
  },
  'guest-panicked': {
    label: 'Crashed',
    cause: 'its operating system crashed',
    fix: 'Stop the VM and start it.',
  },
  watchdog: {
    label: 'Watchdog',
    cause: 'its watchdog timer expired',
    fix: 'Check the console, then click Resume.',
  },
}

/** Returns null for a guest that is running, stopped or paused on request. */
export const getHaltReason = ({ halt }: { readonly halt: string | null }): HaltReason | null =>
  halt === null ? null : (HALT_REASONS[halt] ?? null)
