using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Compares successive reports of a guest with its baseline. Stateful: use one instance per verification.</summary>
internal sealed class GuestComparison(GuestBaseline baseline, bool rebooted)
{
    private const int MaxNamesInHeadline = 3;

    private readonly List<WatchedItem> _started = [];
    private GuestReport? _previous;
    private bool _dockerRestarted;

    /// <summary>The first clause from <see cref="WriteExposure"/> in any of the reports.</summary>
    public string? WriteRisk { get; private set; }

    /// <summary>Returns one result for each item of the baseline, in its order.</summary>
    public List<ServiceCheckRun> Compare(GuestInspection inspection)
    {
        if (inspection.Report is not { } report)
        {
            return [.. baseline.Items.Select(item => item.Unknown($"The guest could not be read. {inspection.Error}"))];
        }

        WriteRisk ??= WriteExposure.Find(report);
        _dockerRestarted |=
            GuestBaseline.FindDocker(report)?.Instance is { } instance && instance != baseline.DockerInstance;
        var previous = _previous;
        _previous = report;
        return
        [
            .. from item in baseline.Items
            let result = item.Check(report, previous)
            select result.Status is ServiceCheckStatus.Failing && !IsExpected(item) ? item.Pass() : result,
        ];
    }

    /// <summary>
    /// Returns the containers that a restart has left stopped, each only once, and those that own a network first. They must
    /// work from then on.
    /// </summary>
    public List<GuestContainer> TakeContainersToStart()
    {
        var stopped = baseline
            .Items.OfType<WatchedContainer>()
            .Where(item => !IsExpected(item) && _previous is not null && item.NeedsStart(_previous))
            .ToList();
        _started.AddRange(stopped);
        var containers = stopped.ConvertAll(item => item.Before);
        return [.. containers.OrderBy(container => containers.Exists(container.UsesNetworkOf))];
    }

    /// <summary>Whether the failure of an item, or of a service check on it, points to the update. Null if that is not known.</summary>
    public bool? IsEvidence(ServiceCheckRun failure) =>
        _previous is not null && baseline.Items.FirstOrDefault(item => item.Id == GetItemId(failure)) is { } failing
            ? failing.IsEvidence(_previous, baseline.TouchedContainers)
            : (baseline.TouchedContainers is null ? null : false);

    /// <summary>Returns the result of a comparison in which nothing that must work fails.</summary>
    public ComparisonResult Summarize()
    {
        var stopped = baseline.Items.Where(item => !IsExpected(item) && HasStopped(item)).ToList();
        var ended = baseline
            .Items.Except(stopped)
            .Where(item => _previous is not null && item.HasEnded(_previous))
            .ToList();
        var running = baseline.Items.Except(stopped).Except(ended).ToList();
        var compared = baseline.Items.OfType<WatchedContainer>().Select(container => container.Name);
        var unverified = baseline.UpdatedContainers.Except(compared, StringComparer.Ordinal).ToList();
        string?[] sentences =
        [
            List("Stopped by the restart, and not started automatically", stopped),
            List("Running as before", running),
            List("Started again by Jarvis", _started),
            List("Ended without an error, or removed", ended),
            baseline switch
            {
                { Gaps.Count: > 0 } =>
                    $"Not everything could be read before the update. {string.Join(' ', baseline.Gaps)}",
                { Items.Count: 0 } => "No service, container or port was found to compare.",
                _ => null,
            },
        ];
        var gap = DescribeGap(stopped, unverified);
        return new(
            running.Count > 0 && gap is null ? ServiceCheckStatus.Passing : null,
            UpdateText.JoinSentences(sentences)
        )
        {
            Gap = gap,
            HasStoppedItems = stopped.Count > 0,
        };
    }

    private static string? List(string label, List<WatchedItem> items) =>
        items.Count == 0 ? null : $"{label}: {GuestBaseline.Describe(items)}.";

    private static string GetItemId(ServiceCheckRun run) =>
        run.Settings switch
        {
            { Kind: ServiceCheckKind.Docker } check => $"container {check.Target}",
            { Kind: ServiceCheckKind.Systemd } check => $"service {AppText.GetShortName(check.Target)}",
            { Kind: ServiceCheckKind.Tcp } check => FormattableString.Invariant($"port {check.Port}/tcp"),
            { Kind: ServiceCheckKind.Dns } check => FormattableString.Invariant($"port {check.Port ?? 53}/udp"),
            { Kind: ServiceCheckKind.Http } check when Uri.TryCreate(check.Target, UriKind.Absolute, out var url) =>
                FormattableString.Invariant($"port {url.Port}/tcp"),
            _ => run.Id,
        };

    private string? DescribeGap(List<WatchedItem> stopped, List<string> unverified)
    {
        var names = stopped
            .Where(item => item is not WatchedPort port || !port.Owners.Any(stopped.Contains))
            .Select(item => item is WatchedPort ? item.Id : item.Name)
            .ToList();
        if (names.Count > 0)
        {
            var state = names.Count == 1 ? "was running and is" : "were running and are";
            return $"{NameList.Format(names, MaxNamesInHeadline)} {state} now stopped";
        }

        if (unverified.Count > 0)
        {
            return $"{NameList.Format(unverified, MaxNamesInHeadline)} could not be compared";
        }

        return baseline.Gaps.Count > 0 ? "not everything that it runs could be compared" : null;
    }

    /// <summary>A container that a restart has ended can exit without an error, like a job that is done.</summary>
    private bool HasStopped(WatchedItem item) =>
        _previous is not null
        && (
            item.Check(_previous, null).Status is not ServiceCheckStatus.Passing
            || (item is WatchedContainer && item.HasEnded(_previous))
        );

    /// <summary>Whether the item must work, given the restarts that have been seen.</summary>
    private bool IsExpected(WatchedItem item) =>
        _started.Contains(item)
        || (item is WatchedPort { Owners.Count: > 0 } port && port.Owners.All(IsExpected))
        || (rebooted ? item.StartsAtBoot : !(_dockerRestarted && item.EndsWithDocker));
}
