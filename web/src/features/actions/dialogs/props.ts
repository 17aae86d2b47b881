import type { GuestView } from '../../../contract/hubs.gen.ts'

export interface GuestFormProps {
  readonly cluster: string
  readonly guest: GuestView
  readonly targetNode?: string | undefined
  readonly onClose: () => void
}

export interface ProvisioningFormProps {
  readonly cluster: string
  readonly node?: string | undefined
  readonly storage?: string | undefined
  readonly volume?: string | undefined
  readonly onClose: () => void
}
