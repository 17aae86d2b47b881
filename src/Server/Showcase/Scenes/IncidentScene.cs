using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Showcase;

/// <summary>A scene whose fault opens an incident. Its stages are the fault, detection, explanation, fix and verification.</summary>
internal abstract class IncidentScene(IncidentStore incidents, RunbookToolInvoker invoker, TimeProvider time) : Scene
{
    private const int DetectStage = 1;
    private const int ExplainStage = 2;
    private const int FixStage = 3;
    private const int VerifyStage = 4;
    private const int MaxSearched = 50;

    private static readonly TimeSpan DetectionTimeout = TimeSpan.FromMinutes(3);

    protected DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Whether the monitor still expects the effects of a shutdown, as it does for two minutes after the start.</summary>
    protected bool IsSettling(LiveCluster cluster) =>
        cluster.PlannedDowntime.GetCoverage(cluster.Current, Now).IsWholeCluster;

    /// <summary>
    /// Returns the guest whose target has gone longest without an incident, because the product rightly refuses to
    /// repeat a fix on one target within minutes. Unlike the scenes, incidents outlast a restart.
    /// </summary>
    protected async Task<GuestView> PickGuestAsync(
        LiveCluster cluster,
        IReadOnlyList<int> vmids,
        Func<GuestView, string?> getTarget,
        CancellationToken cancellationToken
    )
    {
        var recent = await incidents.Entries.ListAsync(cluster.Key, null, null, MaxSearched, cancellationToken);
        return PickGuest(cluster, [.. vmids.OrderBy(FindLastIncidentTime)]);

        DateTimeOffset? FindLastIncidentTime(int vmid)
        {
            var target = cluster.Current.Guest(vmid) is { } guest ? getTarget(guest) : null;
            return recent.Where(incident => incident.Target == target).Max(i => (DateTimeOffset?)i.OpenedAt);
        }
    }

    /// <summary>Follows the first incident of the target since the fault.</summary>
    protected async Task<SceneProgress> ReadAsync(
        LiveCluster cluster,
        string target,
        DateTimeOffset since,
        string faultText,
        Func<Incident, string> describeResult,
        CancellationToken cancellationToken
    )
    {
        var recent = await incidents.Entries.ListAsync(cluster.Key, null, null, MaxSearched, cancellationToken);
        if (recent.Where(i => i.Target == target && i.OpenedAt >= since).MinBy(i => i.OpenedAt) is not { } incident)
        {
            var status = IsSettling(cluster)
                ? "Jarvis holds back alerts for two minutes after a shutdown…"
                : "Waiting for Jarvis to notice…";
            return Now - since < DetectionTimeout
                ? new(SceneState.Playing, DetectStage, $"{faultText} {status}")
                : new(
                    SceneState.Stopped,
                    DetectStage,
                    $"{faultText} Jarvis opened no incident. A maintenance window or a threshold may prevent it."
                );
        }

        var finding = incident.LikelyCause ?? incident.Summary;
        // A fix does not wait for the diagnosis.
        int[] skipped = incident.LikelyCause is null ? [ExplainStage] : [];
        if (
            incident is { State: IncidentState.Diagnosing, Blocked: not null }
            && Guardrails.FindConcurrentFix(incident, recent, Now) is { } other
        )
        {
            var wait = $"Jarvis runs one fix at a time, so this one waits until the fix for {other.Name} has finished…";
            return new(SceneState.Playing, FixStage, $"{finding} {wait}")
            {
                Link = new("View that fix", DashboardLinks.Problem(other.Id)),
                Skipped = skipped,
            };
        }

        var progress = incident switch
        {
            { IsFixed: true } => Finish(describeResult(incident)),
            { IsOpen: false } => new(
                SceneState.Stopped,
                FixStage,
                "The problem ended, but not through a fix of Jarvis."
            ),
            _ when incident.State is IncidentState.Acting || invoker.IsApproved(incident) => new(
                SceneState.Playing,
                FixStage,
                $"{finding} Applying the fix…"
            ),
            { State: IncidentState.Verifying } => new(
                SceneState.Playing,
                VerifyStage,
                $"{finding} Checking that the fix worked…"
            ),
            { State: IncidentState.Proposed } => new(
                SceneState.Waiting,
                FixStage,
                $"{finding} Jarvis proposes a fix and needs your approval."
            )
            {
                IncidentToReview = incident.Id,
            },
            { State: IncidentState.Escalated } => new(
                SceneState.Stopped,
                FixStage,
                incident.Blocked ?? "No fix was applied."
            ),
            { Blocked: { } reason } => new(SceneState.Playing, FixStage, reason),
            _ => new SceneProgress(SceneState.Playing, ExplainStage, $"{incident.Summary} Looking for the cause…"),
        };
        return progress with { Link = new("View problem", DashboardLinks.Problem(incident.Id)), Skipped = skipped };
    }
}
