/** The events after which a guest has another name or node, is gone, or has passed its VMID on. */
export const GUEST_IDENTITY_EVENTS: readonly string[] = [
  'guest.renamed',
  'guest.migrated',
  'guest.destroyed',
  'guest.missing',
  'guest.returned',
  'vmid.reused',
]
