import type { Role } from '../../features/auth/store.ts'
import { type ScopedPage, scopedPath } from '../../lib/paths.ts'

/** A page that the navigation, the command palette and the keyboard shortcuts can open by name. */
export interface Destination {
  readonly title: string
  /** A path, or a page that exists per cluster. */
  readonly target: ScopedPage | `/${string}`
  /** Additional search terms for the command palette. */
  readonly keywords: string
  /** The key that opens the page after `g`. */
  readonly key?: string
  readonly role?: Role
}

export const destinations = {
  overview: { title: 'Overview', target: 'overview', key: 'o', keywords: 'dashboard health summary' },
  guests: { title: 'Guests', target: 'guests', key: 'g', keywords: 'vms virtual machines containers lxc' },
  nodes: { title: 'Nodes', target: 'nodes', key: 'n', keywords: 'hosts servers' },
  storage: { title: 'Storage', target: 'storage', key: 's', keywords: 'disks pools volumes iso templates' },
  capacity: { title: 'Capacity', target: 'capacity', keywords: 'planning forecast failover rightsizing' },
  backups: { title: 'Backups', target: 'backups', key: 'b', keywords: 'restore vzdump pbs coverage' },
  updates: {
    title: 'Updates',
    target: 'updates',
    key: 'u',
    keywords: 'packages upgrade apt security patches maintenance',
  },
  problems: {
    title: 'Problems',
    target: 'problems',
    key: 'i',
    keywords: 'alerts incidents findings recommendations health checks',
  },
  activity: { title: 'Activity', target: 'activity', key: 'e', keywords: 'events feed log history' },
  tasks: { title: 'Tasks', target: 'tasks', key: 't', keywords: 'jobs logs activity' },
  automation: {
    title: 'Automation',
    target: 'automation',
    keywords: 'schedules cron runbooks fixes remediation self healing dry run',
  },
  report: { title: 'Weekly report', target: '/report', keywords: 'availability uptime summary print' },
  audit: { title: 'Audit log', target: '/audit', role: 'admin', keywords: 'activity record verify' },
  chat: { title: 'Assistant', target: '/chat', key: 'c', keywords: 'chat ask jarvis conversations' },
  spending: { title: 'Spending', target: '/spend', role: 'operator', keywords: 'costs budget tokens models' },
  home: {
    title: 'Home',
    target: '/home',
    keywords: 'smart home assistant thermostat heating door lock presence',
  },
  cameras: {
    title: 'Cameras',
    target: '/cameras',
    key: 'v',
    keywords: 'frigate video door visitors nvr live',
  },
  cameraEvents: { title: 'Cameras: Events', target: '/cameras/seen', keywords: 'frigate detections' },
  cameraFaces: { title: 'Cameras: Faces', target: '/cameras/faces', keywords: 'frigate people visitors' },
  settings: { title: 'Settings', target: '/settings', keywords: 'preferences options configuration' },
  tools: { title: 'Tools', target: '/tools', key: 'x', keywords: 'actions catalog api tiers developer' },
  wall: { title: 'Wall display', target: '/wall', key: 'w', keywords: 'kiosk tv fullscreen monitor' },
} as const satisfies Record<string, Destination>

export const allDestinations: readonly Destination[] = Object.values(destinations)

export const isScoped = (target: Destination['target']): target is ScopedPage => !target.startsWith('/')

export function getDestinationPath({ target }: Destination, scope: string): string {
  return isScoped(target) ? scopedPath(scope, target) : target
}
