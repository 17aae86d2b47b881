using System.Data.Common;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>Recommends a limit for each schedule that never deletes its snapshots.</summary>
internal sealed class SnapshotLimitScan(ScheduleStore store) : IHealthScanStep
{
    public const string Kind = "schedule-keeps-snapshots";
    private const int MaxListed = 25;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        List<StoredSchedule> unlimited = [];
        try
        {
            foreach (
                var schedule in (await store.ListAsync(cancellationToken)).Where(s => s.Cluster == scan.Cluster.Key)
            )
            {
                if (SnapshotLimits.FindLimitedArguments(schedule) is not null)
                {
                    unlimited.Add(schedule);
                }
            }
        }
        catch (DbException)
        {
            // An earlier recommendation stays as it is.
            return;
        }

        scan.Checked.Add((Kind, ResourceRef.Cluster));
        if (unlimited.Count == 0)
        {
            return;
        }

        var summary = unlimited is [var only]
            ? $"The schedule {Describe(only)} never deletes its snapshots."
            : $"{Plural.Format(unlimited.Count, "schedule")} never delete their snapshots.";
        var listed = unlimited.Take(MaxListed).ToList();
        scan.AddRecommendation(
            Kind,
            ResourceRef.Cluster,
            summary,
            [.. listed.Select(s => new Evidence("schedule", Describe(s)))]
        );
        scan.Recommendations[^1] = scan.Recommendations[^1] with { Proposals = listed.ConvertAll(CreateFix) };

        string UpdateNames(string text) =>
            GuestMentionFinder.UpdateNames(text, scan.Cluster, scan.StartedAt, _ => true);

        string Describe(StoredSchedule schedule) => UpdateNames(ScheduleService.Describe(schedule));

        ProposedCall CreateFix(StoredSchedule schedule) =>
            new(
                SnapshotLimitTools.ToolName,
                new JsonObject { ["id"] = schedule.Id }.ToJsonString(),
                $"Limit the snapshots of {ScheduleService.Describe(schedule.Tool, UpdateNames(schedule.Targets))}"
            );
    }
}
