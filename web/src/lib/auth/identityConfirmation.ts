import { createStore } from '../createStore.ts'

interface IdentityConfirmation {
  /** Completes the sentence "Confirm your identity to …". */
  readonly purpose: string
  /** One callback for each request that waits for the confirmation. */
  readonly waiting: readonly ((confirmed: boolean) => void)[]
}

export const useIdentityConfirmationStore = createStore<IdentityConfirmation>('identityConfirmation', () => ({
  purpose: '',
  waiting: [],
}))

/** Opens the confirmation dialog. Resolves to false if the user cancels it. */
export const requestIdentityConfirmation = (purpose: string): Promise<boolean> =>
  new Promise((resolve) =>
    useIdentityConfirmationStore.setState(({ waiting }) => ({ purpose, waiting: [...waiting, resolve] })),
  )

export function endIdentityConfirmation(confirmed: boolean): void {
  const { waiting } = useIdentityConfirmationStore.getState()
  useIdentityConfirmationStore.setState({ waiting: [] })
  for (const resolve of waiting) {
    resolve(confirmed)
  }
}
