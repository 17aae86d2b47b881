using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>A stored runbook. It has errors instead of a runbook if it names a tool that no longer exists.</summary>
internal sealed record LoadedRunbook(
    StoredRunbook Stored,
    long Version,
    CustomRunbook? Runbook,
    IReadOnlyList<RunbookError> Errors
);

/// <summary>Holds the parsed custom runbooks. They are read from the database when they are first needed.</summary>
internal sealed class CustomRunbookRegistry(
    Documents<StoredRunbook> documents,
    RemediationRuleStore rules,
    LiveClusters clusters,
    ServiceCheckRegistry serviceChecks,
    SafetyKernel kernel,
    IEnumerable<Runbook> builtInRunbooks
)
{
    private readonly ConcurrentDictionary<string, IReadOnlyList<string>> _disabled = new(StringComparer.Ordinal);
    private IReadOnlyList<LoadedRunbook>? _loaded;

    /// <summary>Sorted by name. Empty before <see cref="RefreshAsync"/>.</summary>
    public IReadOnlyList<LoadedRunbook> All => Volatile.Read(ref _loaded) ?? [];

    public IEnumerable<CustomRunbook> Runbooks => All.Select(loaded => loaded.Runbook).OfType<CustomRunbook>();

    public CustomRunbook? Find(string name) => Runbooks.FirstOrDefault(runbook => runbook.Name == name);

    public bool IsEnabled(string name, string cluster) =>
        _disabled.GetValueOrDefault(cluster)?.Contains(name) is not true;

    /// <summary>Returns the first enabled runbook that applies.</summary>
    public CustomRunbook? Match(RunbookContext context) =>
        Runbooks.FirstOrDefault(runbook =>
            runbook.AppliesTo(context) && IsEnabled(runbook.Name, context.Snapshot.View.Key)
        );

    /// <summary>Loads the runbooks once. If there are any, also reads where they are disabled.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _loaded) is null)
        {
            // A concurrent reload has newer rows.
            Interlocked.CompareExchange(ref _loaded, await ReadAsync(cancellationToken), null);
        }

        if (All.Count == 0)
        {
            return;
        }

        foreach (var cluster in clusters.All)
        {
            _disabled[cluster.Key] = (await rules.GetRulesAsync(cluster.Key, cancellationToken)).Disabled;
        }
    }

    /// <summary>Reads the runbooks again after a change.</summary>
    /// <exception cref="DbException">The database cannot be read. The old runbooks are no longer used.</exception>
    public async Task ReloadAsync()
    {
        IReadOnlyList<LoadedRunbook>? loaded = null;
        try
        {
            loaded = await ReadAsync(CancellationToken.None);
        }
        finally
        {
            Volatile.Write(ref _loaded, loaded);
        }
    }

    /// <summary>Validates a runbook that a user has entered, against the current policy and clusters.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<ParsedRunbook> ParseAsync(string yaml, CancellationToken cancellationToken)
    {
        var checks = await serviceChecks.GetAllAsync(cancellationToken);
        var linter = new RunbookLinter(
            new([.. clusters.All.Select(cluster => cluster.Current.View)]),
            [.. checks.Values.Select(check => check.Definition)]
        );
        return CreateParser(kernel.Policy.Current.WritesPerIncident).Parse(yaml, linter);
    }

    public CustomRunbook Create(RunbookDefinition definition, DateTimeOffset savedAt) =>
        new(definition, savedAt, kernel.Invoker.Catalogue);

    private async Task<IReadOnlyList<LoadedRunbook>> ReadAsync(CancellationToken cancellationToken) =>
        [
            .. (await documents.ListVersionedAsync(DocumentFilter.All, cancellationToken))
                .OrderBy(document => document.Value.Name, StringComparer.Ordinal)
                .Select(Load),
        ];

    private LoadedRunbook Load(Versioned<StoredRunbook> document)
    {
        var (stored, version) = document;

        // The policy can change, so its limit is checked again when a run starts.
        var (definition, errors) = CreateParser(RunbookSchema.MaxSteps).Parse(stored.Yaml);
        return new(stored, version, definition is null ? null : Create(definition, stored.UpdatedAt), errors);
    }

    private RunbookParser CreateParser(int writesPerIncident) =>
        new(kernel.Invoker.Catalogue, [.. builtInRunbooks.Select(runbook => runbook.Name)], writesPerIncident);
}
