using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Collects the settings and protections that have no effect, and logs each warning when it appears.</summary>
internal sealed partial class ConfigurationWarningService(
    SettingsWarnings settings,
    SafetyKernel kernel,
    LiveClusters clusters,
    ILogger<ConfigurationWarningService> log,
    WorkerSupervisor supervisor,
    ServerCertificate? certificate = null
) : PeriodicWorker(supervisor, "configuration warnings")
{
    private const string PolicySource = "Settings → Safety";
    private static readonly TimeSpan StartupInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private IReadOnlyList<string> _logged = [];
    private bool _isStarted;

    public IReadOnlyList<string> GetWarnings() =>
        [.. settings.Messages, .. certificate?.GetWarnings() ?? [], .. FindUnmatchedRules()];

    protected override TimeSpan Period => _isStarted ? Interval : StartupInterval;

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        _isStarted |= clusters.All.Count > 0 && !IsWaitingForFirstPoll();
        var warnings = GetWarnings();
        foreach (var warning in warnings.Except(_logged))
        {
            LogConfigurationWarning(warning);
        }

        _logged = warnings;

        return Task.CompletedTask;
    }

    private bool IsWaitingForFirstPoll() =>
        clusters.All.Any(c => !c.Entry.Paused && c.Current.View.Header is { ObservedAt: null, UnreachableSince: null });

    private List<string> FindUnmatchedRules()
    {
        var policy = kernel.Policy.Current;
        var rules = UnmatchedRules.FromConfiguration(kernel.Options);
        rules.AddRange(policy.Protected.Concat(policy.TwoPersons).Select(rule => (PolicySource, rule)));
        if (rules.Count == 0 || IsWaitingForFirstPoll())
        {
            return [];
        }

        var views = clusters.All.Select(c => c.Current.View).ToLookup(view => view.Header.ObservedAt is not null);
        return UnmatchedRules.Describe(
            rules,
            [.. views[true].Select(ClusterInventory.From)],
            [.. views[false].Select(view => view.Key)]
        );
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Configuration warning: {Warning}")]
    private partial void LogConfigurationWarning(string warning);
}
