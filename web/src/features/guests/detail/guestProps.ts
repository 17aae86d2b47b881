import type { GuestView } from '../../../contract/hubs.gen.ts'

export interface GuestProps {
  readonly cluster: string
  readonly guest: GuestView
}
