using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Automation.Schedules;

/// <summary>Replaces the guest names that a schedule or a run has stored with the current ones.</summary>
internal static class ScheduleNames
{
    /// <summary>A selector can match later guests. Any other schedule keeps the guests that it was created for.</summary>
    public static StoredSchedule WithCurrentNames(
        this StoredSchedule schedule,
        LiveClusters clusters,
        DateTimeOffset now
    )
    {
        var action = new ScheduledAction(schedule.Approval.Tool, schedule.Approval.Arguments);
        var writtenAt = action.HasSelector ? now : schedule.CreatedAt;
        return schedule with { Targets = Update(schedule.Targets, clusters.Find(schedule.Cluster), writtenAt) };
    }

    public static string GetCurrentTargets(this ScheduleRunRow run, LiveClusters clusters) =>
        Update(run.Targets, clusters.Find(run.Cluster), run.DueAt);

    private static string Update(string targets, LiveCluster? cluster, DateTimeOffset writtenAt) =>
        GuestMentionFinder.UpdateNames(targets, cluster, writtenAt, _ => true);
}
