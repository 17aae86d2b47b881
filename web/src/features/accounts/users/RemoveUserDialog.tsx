import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { formatCount } from '../../../lib/format.ts'
import { deleteUser, getUserRemoval } from '../../auth/api.ts'

interface Props {
  readonly user: string
  readonly onClose: () => void
  readonly onDone: () => void
}

export function RemoveUserDialog({ user, onClose, onDone }: Props) {
  const removal = useQuery({
    queryKey: ['userRemoval', user],
    queryFn: () => getUserRemoval(user),
    gcTime: 0,
  })
  const [takeWallLinks, setTakeWallLinks] = useState(false)
  return (
    <RemoveDialog
      title={`Remove ${user}?`}
      confirmLabel="Remove user"
      disabled={!removal.isSuccess}
      remove={() => deleteUser(user, takeWallLinks)}
      onDone={onDone}
      onClose={onClose}
    >
      <p>
        This signs {user} out, and deletes their chats, memories, standing requests and approval requests.
      </p>
      <QueryBoundary subject="the effects of the removal" query={removal} lines={2}>
        {({ effects, wallLinks }) => (
          <>
            {effects.length > 0 && (
              <ul aria-label="Effects">
                {[...new Set(effects)].map((effect) => (
                  <li key={effect}>{effect}</li>
                ))}
              </ul>
            )}
            {wallLinks.length > 0 && (
              <Checkbox
                label={`Take over ${formatCount(wallLinks.length, 'wall link')}: ${wallLinks.join(', ')}`}
                hint={`Otherwise the displays are signed out. ${user} may have a copy of a link that you keep.`}
                checked={takeWallLinks}
                onChange={setTakeWallLinks}
              />
            )}
          </>
        )}
      </QueryBoundary>
    </RemoveDialog>
  )
}
