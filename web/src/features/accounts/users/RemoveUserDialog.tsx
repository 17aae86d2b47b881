import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { deleteUser, getWallTokens } from '../../auth/api.ts'

interface Props {
  readonly user: string
  readonly onClose: () => void
  readonly onDone: () => void
}

export function RemoveUserDialog({ user, onClose, onDone }: Props) {
  const wallLinks = useQuery({ queryKey: ['wallTokens'], queryFn: getWallTokens })
  const [takeWallLinks, setTakeWallLinks] = useState(false)
  // A link without a known owner can be this user's.
  const mayOwnWallLinks = wallLinks.data?.some(({ owner }) => (owner ?? user) === user)
  return (
    <RemoveDialog
      title={`Remove ${user}?`}
      confirmLabel="Remove user"
      target={{ kind: 'user', id: user }}
      disabled={wallLinks.isLoading}
      remove={() => deleteUser(user, takeWallLinks)}
      onDone={onDone}
      onClose={onClose}
    >
      <p>This signs {user} out, and deletes their chats, memories, reminders and requests.</p>
      {mayOwnWallLinks && (
        <Checkbox
          label="Take over their wall links"
          hint={`${user} may have a copy of a link that you keep.`}
          checked={takeWallLinks}
          onChange={setTakeWallLinks}
        />
      )}
    </RemoveDialog>
  )
}
