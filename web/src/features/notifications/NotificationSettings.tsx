import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { useHasRole } from '../auth/store.ts'
import { notificationsQuery } from './api.ts'
import { ChannelList } from './ChannelList.tsx'
import { DeliveryLog } from './DeliveryLog.tsx'
import { HeartbeatForm } from './HeartbeatForm.tsx'
import { RouteList } from './RouteList.tsx'
import { ScheduleForm } from './ScheduleForm.tsx'
import './notification-settings.css'

export default function NotificationSettings() {
  const notifications = useQuery(notificationsQuery)
  const isAdmin = useHasRole('admin')
  return (
    <QueryBoundary subject="notification settings" query={notifications}>
      {(view) => (
        <>
          <ChannelList view={view} isAdmin={isAdmin} />
          {isAdmin && (
            <>
              <RouteList view={view} />
              <ScheduleForm view={view} />
              <HeartbeatForm view={view} />
            </>
          )}
          <DeliveryLog />
        </>
      )}
    </QueryBoundary>
  )
}
