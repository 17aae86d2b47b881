using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Saves and deletes custom runbooks. No tool calls it, so models and API keys cannot change a runbook.</summary>
internal sealed class CustomRunbookService(
    CustomRunbookRegistry registry,
    Documents<StoredRunbook> documents,
    RemediationRuleStore rules,
    RemediationEngine remediationEngine,
    IncidentStore incidents,
    LiveClusters clusters,
    ReferenceService references,
    EventLog events,
    TimeProvider time
) : IDisposable
{
    [Limit("Custom runbooks")]
    public const int MaxRunbooks = 100;

    private readonly SemaphoreSlim _lock = new(1, 1);

    public void Dispose() => _lock.Dispose();

    /// <param name="existingName">The runbook to replace, or null to create one.</param>
    /// <param name="yaml">The runbook's text.</param>
    /// <param name="version">The version that the editor has loaded, if known.</param>
    /// <param name="user">The administrator who saves it.</param>
    /// <param name="cancellationToken">Cancels the request before it is stored.</param>
    public async Task<Result<LoadedRunbook, ApiError>> SaveAsync(
        string? existingName,
        string yaml,
        long? version,
        string user,
        CancellationToken cancellationToken
    )
    {
        var (definition, errors) = await registry.ParseAsync(yaml, cancellationToken);
        if (definition is null)
        {
            var lines = errors.Select(error => $"Line {error.Line}: {error.Message}");
            return ApiError.BadRequest("RUNBOOK_INVALID", $"The runbook was not saved. {string.Join(' ', lines)}");
        }

        var isUpdate = existingName is not null;
        if (
            await references.CheckAsync<RunbookReferences, RunbookDefinition>(
                definition,
                isUpdate,
                cancellationToken
            ) is
            { } unknown
        )
        {
            return unknown;
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            await registry.RefreshAsync(cancellationToken);
            var name = definition.Name;
            if ((existingName is null ? CheckCreate(name) : CheckUpdate(existingName, name)) is { } refusal)
            {
                return refusal;
            }

            var current = Find(name);
            if (current is not null)
            {
                var merged = await documents.Db.ReadAsync(
                    connection => documents.Merge(connection, name, version, loaded => loaded with { Yaml = yaml }),
                    cancellationToken
                );
                if (merged.Failed)
                {
                    return merged.Error;
                }

                // Saving stops a run in progress, which an unchanged text should not do.
                if (merged.Value.Value.Yaml == current.Stored.Yaml)
                {
                    return current;
                }
            }

            // The lock excludes every other write of a runbook.
            var stored = new StoredRunbook(name, yaml, user, time.GetUtcNow());
            await documents.SaveAsync(stored, cancellationToken);
            await PublishAsync(stored, user, existingName is null ? "created" : "changed");
            return Find(name)!;
        }
        finally
        {
            _lock.Release();
        }
    }

    public async Task<ApiError?> DeleteAsync(string name, string user, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            await registry.RefreshAsync(cancellationToken);
            if (Find(name) is not { } runbook)
            {
                return UnknownRunbook(name);
            }

            await documents.DeleteAsync(name, cancellationToken);
            await PublishAsync(runbook.Stored, user, "deleted");
            await DeleteSettingsAsync(name, user);
            return null;
        }
        finally
        {
            _lock.Release();
        }
    }

    private LoadedRunbook? Find(string name) => registry.All.FirstOrDefault(runbook => runbook.Stored.Name == name);

    private ApiError? CheckCreate(string name)
    {
        if (Find(name) is not null)
        {
            return ApiError.Conflict("RUNBOOK_EXISTS", $"A runbook named {name} already exists. Choose another name.");
        }

        return registry.All.Count >= MaxRunbooks
            ? ApiError.Conflict(
                "RUNBOOK_LIMIT",
                $"The limit of {MaxRunbooks} runbooks has been reached. Delete one first."
            )
            : null;
    }

    private ApiError? CheckUpdate(string existingName, string name)
    {
        if (Find(existingName) is null)
        {
            return UnknownRunbook(existingName);
        }

        if (name != existingName)
        {
            return ApiError.BadRequest(
                "RUNBOOK_INVALID",
                $"Cannot rename {existingName}. Create a runbook with the new name, then delete this one."
            );
        }

        // The approved step would come from the old text, and the following steps from the new one.
        return incidents.Open.FirstOrDefault(i => i.Runbook == name && i.Approval is not null) is { } incident
            ? ApiError.Conflict(
                "RUNBOOK_BUSY",
                $"Cannot change {name} while its fix for {incident.Name} is being reviewed. Approve or deny it first."
            )
            : null;
    }

    /// <summary>A later runbook with the same name must not inherit an autonomy level.</summary>
    private async Task DeleteSettingsAsync(string name, string user)
    {
        foreach (var cluster in clusters.All)
        {
            var existing = await rules.GetRulesAsync(cluster.Key, CancellationToken.None);
            if (existing.Runbooks.ContainsKey(name) || existing.Disabled.Contains(name))
            {
                await rules.UpdateRulesAsync(
                    cluster.Key,
                    version: null,
                    current =>
                        current with
                        {
                            Runbooks = current.Runbooks.Where(level => level.Key != name).ToDictionary(),
                            Disabled = [.. current.Disabled.Where(disabled => disabled != name)],
                        },
                    user,
                    $"Removed the settings of the deleted runbook {name}.",
                    CancellationToken.None
                );
            }
        }
    }

    private async Task PublishAsync(StoredRunbook runbook, string user, string action)
    {
        events.PostUserEvent("monitor.runbook", Severity.Info, user, $"{user} {action} the runbook {runbook.Name}.");
        await registry.ReloadAsync();
        remediationEngine.RecheckAll();
    }

    private static ApiError UnknownRunbook(string name) =>
        ApiError.NotFound("RUNBOOK_UNKNOWN", $"There is no custom runbook named '{name}'.");
}
