using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>Shows and changes the exposed entities and the residents.</summary>
internal sealed class HomeSettingsService(
    HomeSettingsStore store,
    HomeAssistantStateWorker stateWorker,
    EventLog events
)
{
    private const int MaxSearchResults = 200;

    /// <summary>Returns the view, with the version of its settings.</summary>
    public async Task<Versioned<HomeSetupView>> GetAsync(CancellationToken cancellationToken)
    {
        var connection = store.FindConnection();
        var (settings, version) = await store.GetVersionedAsync(cancellationToken);
        var state = stateWorker.Current;
        return new(new(state.Link, store.Address, state.Unit, settings, connection?.Version ?? 0), version);
    }

    /// <summary>Returns the error, or null.</summary>
    public async Task<ApiError?> UpdateAsync(
        HomeSettings settings,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var error = await store.SaveAsync(settings, version, cancellationToken);
        if (error is null)
        {
            events.PostUserEvent("home.settings", Severity.Info, actor, "Updated the smart home settings.");
        }

        return error;
    }

    /// <summary>Finds the entities whose ID or name contains the text.</summary>
    public EntityPage Search(string? text)
    {
        var matches = stateWorker
            .Current.Entities.Values.Where(e =>
                string.IsNullOrWhiteSpace(text)
                || e.Id.Contains(text.Trim(), StringComparison.OrdinalIgnoreCase)
                || e.Name.Contains(text.Trim(), StringComparison.OrdinalIgnoreCase)
            )
            .ToList();
        // List locks, thermostats and people first, so that the many other entities do not bury them.
        return new(
            [
                .. matches
                    .OrderBy(e => e.Domain is "lock" or "climate" or "person" ? 0 : 1)
                    .ThenBy(e => e.Id, StringComparer.Ordinal)
                    .Take(MaxSearchResults)
                    .Select(e => new HomeEntityView(e.Id, e.Name, PlainText.Shown(e.State, 60), e.Unit, e.ChangedAt)),
            ],
            matches.Count
        );
    }
}
