import { useEffect } from 'react'
import { TaskTray } from '../../features/activity/tray/TaskTray.tsx'
import { subscribeApprovalNotices } from '../../features/approvals/approvalNotices.tsx'
import { subscribeVisitorNotices } from '../../features/cameras/visitorNotices.tsx'
import { subscribeProblemNotices } from '../../features/problems/problemNotices.tsx'

/** The task tray with its notices of problems, approvals and visitors. Routine events appear only under Activity. */
export default function Tray() {
  useEffect(subscribeProblemNotices, [])
  useEffect(subscribeApprovalNotices, [])
  useEffect(subscribeVisitorNotices, [])
  return <TaskTray />
}
