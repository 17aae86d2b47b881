using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.GuestUpdates.Comparison;

/// <summary>Compares successive reports of a guest with its baseline. Stateful: use one instance per verification.</summary>
internal sealed class GuestComparison(GuestBaseline baseline, bool rebooted)
{
    private GuestReport? _previous;
    private bool _dockerRestarted;

    /// <summary>The items that must work, given the restarts that have been seen.</summary>
    public IEnumerable<WatchedItem> Expected => baseline.Items.Where(IsExpected);

    /// <summary>Returns one result for each item of the baseline, in its order.</summary>
    public List<ServiceCheckRun> Compare(GuestInspection inspection)
    {
        if (inspection.Report is not { } report)
        {
            var reason = $"The guest could not be read. {inspection.Error}";
            return [.. baseline.Items.Select(item => IsExpected(item) ? item.Unknown(reason) : item.Pass())];
        }

        _dockerRestarted |=
            GuestBaseline.FindDocker(report)?.Instance is { } instance && instance != baseline.DockerInstance;
        var previous = _previous;
        _previous = report;
        return [.. baseline.Items.Select(item => IsExpected(item) ? item.Check(report, previous) : item.Pass())];
    }

    /// <summary>Returns the result of a comparison in which nothing fails.</summary>
    public ComparisonResult Summarize()
    {
        var expected = Expected.ToList();
        var ended = expected.FindAll(item => _previous is not null && item.HasEnded(_previous));
        var running = expected.Except(ended).ToList();
        List<string> sentences = [];
        if (running.Count > 0)
        {
            sentences.Add($"Running as before: {GuestBaseline.Describe(running)}.");
        }

        if (ended.Count > 0)
        {
            sentences.Add($"Ended without an error, or removed: {GuestBaseline.Describe(ended)}.");
        }

        if (expected.Count < baseline.Items.Count)
        {
            var exempt = GuestBaseline.Describe(baseline.Items.Except(expected));
            sentences.Add($"Not compared, because they do not start automatically: {exempt}.");
        }

        if (baseline.Gaps.Count > 0)
        {
            sentences.Add($"Not everything could be read before the update. {string.Join(' ', baseline.Gaps)}");
        }
        else if (baseline.Items.Count == 0)
        {
            sentences.Add("No service, container or port was found to compare.");
        }

        var compared = expected.OfType<WatchedContainer>().Select(container => container.Name);
        var unverified = baseline.UpdatedContainers.Except(compared, StringComparer.Ordinal).ToList();
        if (unverified.Count > 0)
        {
            sentences.Add($"Updated, but not compared: {NameList.Format(unverified, GuestBaseline.MaxListedNames)}.");
        }

        var verifies = running.Count > 0 && baseline.Gaps.Count == 0 && unverified.Count == 0;
        return new(verifies ? ServiceCheckStatus.Passing : null, string.Join(' ', sentences));
    }

    private bool IsExpected(WatchedItem item) =>
        rebooted ? item.StartsAtBoot : !(_dockerRestarted && item.EndsWithDocker);
}
