using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>Tools that run several calls on one approval, and report on them.</summary>
internal sealed class JobTools(
    JobReporter reporter,
    NewGuestAddressReader addresses,
    LongRunTracker runs,
    LiveClusters clusters,
    NewContainerAccessChecker newContainers,
    TimeProvider time
)
{
    public const string RunTool = "run_job";

    [Limit("Characters in the title of a job")]
    public const int MaxTitleLength = 80;
    private const int OneDay = 86_400;
    private const string StaysStopped =
        "If a step fails, the job ends, and the guests that it has stopped stay stopped.";

    private static readonly LongRunKind RunKind = new("job");
    private static readonly TimeSpan ClusterPollInterval = TimeSpan.FromSeconds(1);

    /// <summary>After a restart, a job waits this long for the first state of its clusters.</summary>
    private static readonly TimeSpan ClusterTimeout = TimeSpan.FromMinutes(5);

    [Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = OneDay), ClusterWide]
    [Description(
        "Runs several changes in order on one approval. Use it whenever a request needs more than one. A failed step "
            + "stops the job. A step can name a guest that an earlier step creates, but cannot use any other result. "
            + "To start later or repeatedly, pass this call to create_schedule."
    )]
    [Examples(
        "run these steps as one job",
        "do all of that with a single approval",
        "chain several actions in one plan",
        "batch these changes into a job"
    )]
    [ReadBack("each step's own read-back", MayChangeNothing = true)]
    [Phrase(
        "{own}run the job “{title}”",
        "{undo}undo a job[ on {targets}]",
        "run a job of {steps:count} steps[ on {targets}]",
        "run a job[ on {targets}]"
    )]
    [Traits(ToolTraits.NotInRunbooks)]
    [OfferedTo(Audiences.Chat)]
    public async Task<Planned<JobReport>> RunJobAsync(
        [Length(1, MaxTitleLength)] string title,
        [Length(1, JobLimits.MaxSteps)] IReadOnlyList<JobStepCall> steps,
        CallOrigin origin,
        [Description(
            "default: true; false, if all steps use one tool, also runs those on other targets after a failure"
        )]
            bool? stopAtFailure = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var plan =
            origin is CallOrigin.Restart
                ? new Plan { Summary = "Continue the job after the restart." }
                : await PlanJobAsync(title, steps, stopAtFailure, cluster, cancellationToken);
        return new(plan, (run, cancellationToken) => RunStepsAsync(steps.Count, cluster, run, cancellationToken));
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description("The result of each step of a run_job call, and the call that undoes its completed steps.")]
    [Examples(
        "which step of the job failed",
        "show the report of the last multi-step job",
        "how far did the steps of my plan get",
        "which steps of the job can be undone"
    )]
    [Headline("“{title}”: {result:words}.", "“{title}”: {status}.")]
    [ShowWarning("stopReason")]
    [ShowTable("steps", "Step: summary | state | error | Verification: verification.state")]
    [ShowList("guestAddresses", "{guest} has the address {address}")]
    [ShowText("Open {address}")]
    [ReturnsFileContent(IsOptional = true)]
    public Task<JobReport> GetJobReportAsync(
        ToolRun run,
        [Length(1, 64), Description("the audit ID of the job; default: the newest job")] string? id = null,
        CancellationToken cancellationToken = default
    ) =>
        addresses.AddAsync(
            reporter.Find(id, run.Caller, run.WithholdsFilesFrom is not null)?.Report
                ?? throw new WrongStateException("The job was not found.", "id"),
            cancellationToken
        );

    private static int GetPowerChange(JobStepCall step) =>
        step.Tool is "bulk_guests" && JsonElement.Parse(step.Args.Json).TryGetProperty("action", out var action)
            ? PowerChanges.Get(action.ToString())
            : PowerChanges.Get(step.Tool);

    private async Task<Plan> PlanJobAsync(
        string title,
        IReadOnlyList<JobStepCall> steps,
        bool? stopAtFailure,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var plan = PlanJob(title, steps, stopAtFailure);
        var warnings = await newContainers.CheckAsync(steps, cluster, cancellationToken);
        return plan with { WarningDetails = [.. plan.WarningDetails, .. warnings] };
    }

    private static Plan PlanJob(string title, IReadOnlyList<JobStepCall> steps, bool? stopAtFailure)
    {
        if (string.IsNullOrWhiteSpace(PlainText.Stripped(title)))
        {
            throw new WrongStateException("The title is blank. Give the job a name.", "title");
        }

        var plan = new Plan { Summary = $"Run the job “{title}”, which has {Plural.Format(steps.Count, "step")}." };
        if (stopAtFailure is not false)
        {
            var restartsGuests = steps
                .Select(GetPowerChange)
                .SkipWhile(change => change >= 0)
                .Any(change => change > 0);
            return restartsGuests ? plan with { WarningDetails = [PlanWarning.Downtime(StaysStopped)] } : plan;
        }

        // A step with another tool can depend on an earlier one, as a deletion does on a copy.
        if (steps.Any(step => step.Tool != steps[0].Tool))
        {
            throw new WrongStateException(
                "A job can continue after a failure only if all of its steps use the same tool.",
                "stop_at_failure"
            );
        }

        const string note = "If a step fails, the job continues, unless a later step has the same target.";
        return plan with { WarningDetails = [PlanWarning.Note(note)], Binds = [note] };
    }

    private async Task<JobReport> RunStepsAsync(
        int stepCount,
        ClusterKey? cluster,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var longRun = runs.Begin(RunKind, cluster?.Value ?? "", run);
        var job = await run.Job!.RunAsync(
            (current, index, token) =>
            {
                longRun.BeginPart($"Step {index + 1} of {stepCount}.", (double)index / stepCount);
                return WaitForClustersAsync(current, token);
            },
            cancellationToken
        );
        var report = reporter.Create(job, JobStatus.Completed, run.Caller);
        await addresses.WaitAsync(report, cancellationToken);
        return await addresses.AddAsync(report, cancellationToken);
    }

    private async Task WaitForClustersAsync(Job job, CancellationToken cancellationToken)
    {
        var keys = job
            .Steps.SelectMany(step => step.Targets)
            .Select(target => target.Cluster)
            .Where(key => key.Length > 0)
            .ToHashSet();
        var startedAt = time.GetTimestamp();
        while (!keys.All(HasState) && time.GetElapsedTime(startedAt) < ClusterTimeout)
        {
            await Task.Delay(ClusterPollInterval, time, cancellationToken);
        }
    }

    private bool HasState(string key) => clusters.Find(key)?.Current.View.Header.ObservedAt is not null;
}
