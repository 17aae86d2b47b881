import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { endIdentityConfirmation, useIdentityConfirmationStore } from '../../lib/auth/identityConfirmation.ts'
import { ConfirmIdentityForm } from './ConfirmIdentityForm.tsx'

const cancel = () => endIdentityConfirmation(false)

/** Opens above the form whose request waits for the confirmation, so that the form keeps its input. */
export default function ConfirmIdentityDialog() {
  const purpose = useIdentityConfirmationStore((state) => state.purpose)
  return (
    <TitledDialog title="Confirm your identity" onClose={cancel}>
      <ConfirmIdentityForm
        purpose={purpose}
        onConfirmed={() => endIdentityConfirmation(true)}
        onCancel={cancel}
      />
    </TitledDialog>
  )
}
