using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Monitoring.ServiceChecks;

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

    private bool IsExpected(WatchedItem item) =>
        rebooted ? item.StartsAtBoot : !(_dockerRestarted && item.EndsWithDocker);
}
