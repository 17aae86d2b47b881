using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Monitoring.ServiceChecks;

namespace Jarvis.Server.Automation.GuestUpdates.Comparison;

/// <summary>A report of a guest, with the timestamp of its end.</summary>
internal sealed record GuestSample(GuestInspection Inspection, long Timestamp);

/// <summary>The result of a comparison. <c>Status</c> is null if the comparison can neither verify nor fail the update.</summary>
internal sealed record ComparisonResult(ServiceCheckStatus? Status, string Detail);

/// <summary>Records what runs in a guest before an update, and compares it afterwards. App discovery need not be on.</summary>
internal sealed class GuestComparer(GuestInspector inspector, GuestUpdateVerifier verifier, TimeProvider time)
{
    private const int MaxListedProblems = 6;
    private static readonly TimeSpan MinSampleDistance = TimeSpan.FromSeconds(10);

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

    public async Task<ComparisonResult> CompareAsync(
        GuestHandle handle,
        GuestBaseline baseline,
        bool rebooted,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var comparison = new GuestComparison(baseline, rebooted);
        if (comparison.Expected.Any())
        {
            var result = await verifier.RepeatAsync(
                async token => comparison.Compare(await inspector.InspectAsync(handle, token)),
                DescribeProblems,
                timeout,
                cancellationToken
            );
            if (result.Status is not ServiceCheckStatus.Passing)
            {
                return new(result.Status, result.Detail);
            }
        }

        return comparison.Summarize();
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
