using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Suggests a job of three steps, as the assistant would for a request that needs several changes.</summary>
internal sealed class JobScene(DemoSimulator demo, SafetyKernel kernel, JobReporter reporter, TimeProvider time) : Scene
{
    private const int AddedMib = 1024;
    private const string SnapshotTool = "create_snapshot";
    private const string MemoryTool = "update_guest";
    private const string RestartTool = "restart_container";

    /// <summary>The tool of each stage. The first stage is the approval.</summary>
    private static readonly string?[] StageTools = [null, SnapshotTool, MemoryTool, RestartTool];

    public override string Id => "job";

    public override string Title => "Propose a job";

    public override string Summary => "Three changes, one plan, one approval.";

    public override IReadOnlyList<string> Stages => ["Approve", "Snapshot", "Add memory", "Restart"];

    public override bool RunsAction => true;

    public override Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        var guest = PickGuest(cluster, targets.Job);
        var startedAt = time.GetUtcNow();
        var restore = demo.SaveGuest(guest.Vmid);
        string? jobId = null;
        return Task.FromResult(
            new SceneRun(
                (caller, _) =>
                {
                    jobId ??= FindJobId(caller, guest, startedAt);
                    var report = jobId is null ? null : reporter.Find(jobId, caller)?.Report;
                    return Task.FromResult(report is null ? Suggest(guest) : Describe(report));
                },
                () =>
                {
                    restore();
                    return Task.CompletedTask;
                }
            )
        );
    }

    private static SceneProgress Suggest(GuestView guest)
    {
        var title = $"Give {guest.Name} more memory";
        var memoryMib = ((guest.MaxMemory ?? 0) >> 20) + AddedMib;
        JsonArray steps =
        [
            CreateStep(SnapshotTool, new() { ["guest"] = guest.Vmid, ["name"] = "before-more-memory" }),
            CreateStep(MemoryTool, new() { ["guest"] = guest.Vmid, ["memory_mib"] = memoryMib }),
            CreateStep(RestartTool, new() { ["guest"] = guest.Vmid }),
        ];
        return new(
            SceneState.Waiting,
            0,
            $"Giving {guest.DisplayName} more memory takes three changes. Nothing runs until you approve the plan."
        )
        {
            Call = CreateCall("Review job", title, JobTools.RunTool, new() { ["title"] = title, ["steps"] = steps }),
        };

        static JsonNode CreateStep(string tool, JsonObject arguments) =>
            new JsonObject { ["tool"] = tool, ["args"] = arguments };
    }

    private string? FindJobId(Caller caller, GuestView guest, DateTimeOffset since)
    {
        var target = new Target(DemoSimulator.Key, Kind.Guest, PlanText.FormatNumber(guest.Vmid));
        var job = kernel.Jobs.FindNewest(caller);
        return job?.StartedAt >= since && job.Steps.Any(step => step.Targets.Contains(target)) ? job.Id : null;
    }

    private SceneProgress Describe(JobReport report)
    {
        var ended = report.Steps.Count(step => step.State is JobStepState.Completed or JobStepState.Skipped);
        var current = report.Steps[Math.Min(ended, report.Steps.Count - 1)];
        var stage = Math.Max(1, Array.IndexOf(StageTools, current.Tool));
        // The user can remove steps before approving.
        var run = report.Steps.Where(step => step.State is not JobStepState.Skipped).Select(step => step.Tool).ToList();
        var skipped = Enumerable.Range(1, Stages.Count - 1).Where(index => !run.Contains(StageTools[index]!));
        var verified = report.Steps.Count(step => step.Verification?.State is VerificationState.Verified);
        var progress = report.Status switch
        {
            JobStatus.Completed => Finish(
                $"Ran the job on one approval, and verified {verified} of {report.Steps.Count} steps against the cluster."
            ),
            JobStatus.Running => new(
                SceneState.Playing,
                stage,
                $"Running step {Math.Min(ended + 1, report.Steps.Count)} of {report.Steps.Count}…"
            ),
            _ => new SceneProgress(SceneState.Stopped, stage, report.StopReason ?? "The job was stopped."),
        };
        return progress with { Link = new("View job", DashboardLinks.Job(report.Id)), Skipped = [.. skipped] };
    }
}
