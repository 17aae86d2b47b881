using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Updates;

/// <summary>A report of a guest, with the timestamp of its end.</summary>
internal sealed record GuestSample(GuestInspection Inspection, long Timestamp);

/// <summary>The result of a comparison. <c>Status</c> is null if the comparison can neither verify nor fail the update.</summary>
internal sealed record ComparisonResult(ServiceCheckStatus? Status, string Detail)
{
    /// <summary>A clause for the headline: what is stopped or could not be compared.</summary>
    public string? Gap { get; init; }

    /// <summary>Whether something that ran before is stopped, although that does not show a fault of the update.</summary>
    public bool HasStoppedItems { get; init; }

    public IReadOnlyList<ServiceCheckRun> Failures { get; init; } = [];

    /// <inheritdoc cref="GuestComparison.WriteRisk"/>
    public string? WriteRisk { get; init; }

    /// <inheritdoc cref="GuestComparison.IsEvidence"/>
    public Func<ServiceCheckRun, bool?> IsEvidence { get; init; } = _ => null;
}

/// <summary>Records what runs in a guest before an update, and compares it afterwards. App discovery need not be on.</summary>
internal sealed class GuestComparer(
    GuestInspector inspector,
    GuestShellService shell,
    GuestUpdateVerifier verifier,
    TimeProvider time
)
{
    private const int MaxListedProblems = 6;

    [Limit("Minimum time between the two samples of what runs in a guest before its update")]
    private static readonly TimeSpan MinSampleDistance = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    public async Task<GuestSample> SampleAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        new(await inspector.InspectAsync(handle, cancellationToken), time.GetTimestamp());

    /// <summary>Takes a second sample, and returns what was running in both.</summary>
    public async Task<GuestBaseline> RecordAsync(
        GuestHandle handle,
        GuestSample first,
        CancellationToken cancellationToken
    )
    {
        var earlier = first.Inspection.Report;
        var wait = MinSampleDistance - time.GetElapsedTime(first.Timestamp);
        if (earlier is not null && wait > TimeSpan.Zero)
        {
            await Task.Delay(wait, time, cancellationToken);
        }

        var second = await inspector.InspectAsync(handle, cancellationToken);
        return second.Report is { } report ? GuestBaseline.Create(earlier ?? report, report) : new([], [second.Error!]);
    }

    /// <summary>Also starts the containers that ran before a restart, and that do not start by themselves.</summary>
    public async Task<ComparisonResult> CompareAsync(
        GuestHandle handle,
        GuestBaseline baseline,
        bool rebooted,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var comparison = new GuestComparison(baseline, rebooted);
        if (baseline.Items.Count > 0)
        {
            var result = await verifier.RepeatAsync(
                token => RunRoundAsync(handle, comparison, token),
                DescribeProblems,
                timeout,
                cancellationToken
            );
            if (result.Status is not ServiceCheckStatus.Passing)
            {
                return new(result.Status, result.Detail)
                {
                    Failures = result.Failures,
                    IsEvidence = comparison.IsEvidence,
                    WriteRisk = comparison.WriteRisk,
                };
            }
        }

        return comparison.Summarize() with
        {
            IsEvidence = comparison.IsEvidence,
            WriteRisk = comparison.WriteRisk,
        };
    }

    private async Task<List<ServiceCheckRun>> RunRoundAsync(
        GuestHandle handle,
        GuestComparison comparison,
        CancellationToken cancellationToken
    )
    {
        var results = comparison.Compare(await inspector.InspectAsync(handle, cancellationToken));
        var containers = comparison.TakeContainersToStart();
        foreach (var container in containers)
        {
            try
            {
                var app = new GuestApp(container.Kind, container.Name) { Container = container };
                await shell.RunAsync(handle, AppCommands.Restart(app), StartTimeout, cancellationToken);
            }
            catch (Exception e) when (GuestAptRunner.IsCommandError(e))
            {
                // The next report shows whether it has started.
            }
        }

        return containers.Count == 0
            ? results
            : comparison.Compare(await inspector.InspectAsync(handle, cancellationToken));
    }

    private static string DescribeProblems(IEnumerable<ServiceCheckRun> results)
    {
        var problems = results
            .Where(result => result.Status is not ServiceCheckStatus.Passing)
            .Select(result => result.Message)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        var more = problems.Count > MaxListedProblems ? $" And {problems.Count - MaxListedProblems} more." : "";
        return string.Join(' ', problems.Take(MaxListedProblems)) + more;
    }
}
