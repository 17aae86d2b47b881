using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>
/// Changes the smart home settings, one change at a time. A connection is saved only if its test succeeds.
/// </summary>
internal sealed class HomeSettingsService(
    HomeSettingsStore store,
    HomeAssistantStateWorker stateWorker,
    HomeAssistantClient client,
    EventLog events
)
{
    private const int MinTokenLength = 16;
    private const int MaxSearchResults = 200;
    private static readonly string[] DomainsWithDedicatedTools = ["climate", "lock"];
    private readonly EditLock _lock = new();

    public async Task<HomeSetupView> GetAsync(CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        await store.LoadAsync(cancellationToken);
        return CreateView();
    }

    /// <summary>
    /// Tests and saves the Home Assistant connection. A different instance starts with no exposed entities.
    /// </summary>
    public async Task<Result<HomeSetupView, ApiError>> ConnectAsync(
        ConnectHomeRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        await store.LoadAsync(cancellationToken);
        var text = request.Address.Trim();
        var token = request.Token.Trim();
        if (ExternalAddress.GetError(text, sendsSecret: true) is { } error)
        {
            return ApiError.BadRequest("HOME_ADDRESS", error);
        }

        var address = new Uri(text);
        if (address.PathAndQuery != "/")
        {
            return ApiError.BadRequest(
                "HOME_ADDRESS",
                "The address must contain only a scheme, host and port, such as http://homeassistant.local:8123."
            );
        }

        if (token.Length < MinTokenLength || token.Any(c => !char.IsAscii(c) || char.IsControl(c) || c is ' '))
        {
            return ApiError.BadRequest(
                "HOME_TOKEN",
                "The token is not valid. Paste the whole long-lived access token, without spaces. "
                    + "Home Assistant shows it only once, when it is created."
            );
        }

        try
        {
            var config = await client.GetConfigAsync(new(address, token, Simulated: false), cancellationToken);
            var settings = store.GetInitialSettings(address);
            // The default limits are in Celsius, so convert them for a Fahrenheit instance.
            if (config.Unit is "°F" && settings is { LeastTemperature: 10, MostTemperature: 26 })
            {
                settings = settings with { LeastTemperature = 50, MostTemperature = 79 };
            }

            await store.ConnectAsync(address, token, settings);
            events.PostUserEvent(
                "home.connected",
                Severity.Info,
                actor,
                $"Connected to {config.Name} (Home Assistant {config.Version})."
            );
        }
        catch (HomeException e)
        {
            return ApiError.Unprocessable("HOME_REFUSED", e.Message);
        }

        stateWorker.Restart();
        return CreateView();
    }

    /// <summary>Sends a request with the saved address and token.</summary>
    public async Task<Result<IntegrationTestResult, ApiError>> TestAsync(CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        await store.LoadAsync(cancellationToken);
        try
        {
            if (await store.GetAccessAsync(cancellationToken) is not { } access)
            {
                return ApiError.Conflict("HOME_NONE", HomeException.NotSetUpMessage);
            }

            var config = await client.GetConfigAsync(access, cancellationToken);
            return new IntegrationTestResult($"{config.Name} (Home Assistant {config.Version}) accepted the token.");
        }
        catch (HomeException e)
        {
            return ApiError.Unprocessable("HOME_REFUSED", e.Message);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return ApiError.Unprocessable("HOME_TOKEN", "Cannot read the saved token. Enter it again.");
        }
    }

    public async Task<Result<HomeSetupView, ApiError>> DisconnectAsync(
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        await store.LoadAsync(cancellationToken);
        await store.DisconnectAsync();
        stateWorker.Restart();
        events.PostUserEvent("home.disconnected", Severity.Info, actor, "Disconnected from Home Assistant.");
        return CreateView();
    }

    public async Task<Result<HomeSetupView, ApiError>> UpdateAsync(
        HomeSettings settings,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        await store.LoadAsync(cancellationToken);
        if (Validate(settings) is { } error)
        {
            return ApiError.BadRequest("HOME_SETTINGS", error);
        }

        if (
            store.Address is null
            && (
                settings.Entities.Count > 0
                || settings.Presence.People.Any(p =>
                    p.Entity is not null && store.Settings.Presence.People.All(existing => existing.Entity != p.Entity)
                )
            )
        )
        {
            return ApiError.Conflict(
                "HOME_NONE",
                "Connect Home Assistant first. Without it, presence can be detected only by a phone's IP address."
            );
        }

        await store.UpdateAsync(settings);
        events.PostUserEvent("home.settings", Severity.Info, actor, "Updated the smart home settings.");
        return CreateView();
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

    private HomeSetupView CreateView() =>
        new(stateWorker.Current.Link, store.Address, stateWorker.Current.Unit, store.Settings);

    private static string? Validate(HomeSettings settings)
    {
        // JSON deserialization can set non-nullable properties to null.
        if (
            settings is not { Entities: not null, Domains: not null, Presence.People: not null }
            || settings.Entities.Contains(null)
            || settings.Domains.Contains(null)
            || settings.Presence.People.Contains(null)
        )
        {
            return "Entities, domains, presence and people may be omitted, but must not be null or contain null.";
        }

        if (settings.LeastTemperature >= settings.MostTemperature)
        {
            return "The minimum temperature must be below the maximum.";
        }

        if (settings.Entities.FirstOrDefault(e => !IsValidEntityId(e.Id)) is { } invalid)
        {
            return $"{PlainText.Shown(invalid.Id, 60)} is not a valid entity ID, such as light.kitchen.";
        }

        if (
            settings.Entities.GroupBy(e => e.Id, StringComparer.Ordinal).FirstOrDefault(g => g.Count() > 1) is
            { } duplicateId
        )
        {
            return $"{duplicateId.Key} is listed twice.";
        }

        if (
            settings.Entities.FirstOrDefault(e => e.Name.Trim().Length == 0 || e.Name != PlainText.Shown(e.Name, 60)) is
            { } badName
        )
        {
            return $"{badName.Id} needs a single-line name.";
        }

        if (
            settings
                .Entities.GroupBy(e => e.Name.Trim(), StringComparer.OrdinalIgnoreCase)
                .FirstOrDefault(g => g.Count() > 1) is
            { } duplicateName
        )
        {
            return $"Two entities are named {duplicateName.Key}. Each needs a unique name, because commands refer to it by name.";
        }

        if (
            settings.Domains.FirstOrDefault(d =>
                d.Length is 0 or > 64 || !d.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_')
            ) is
            { } domain
        )
        {
            return $"'{PlainText.Shown(domain, 60)}' is not a valid domain, such as media_player.";
        }

        if (settings.Domains.FirstOrDefault(DomainsWithDedicatedTools.Contains) is { } reserved)
        {
            return $"The {reserved} domain has dedicated tools that verify the result, so it cannot be enabled for "
                + $"generic service calls.";
        }

        return Validate(settings.Presence);
    }

    private static string? Validate(PresenceSettings presence)
    {
        if (
            presence
                .People.GroupBy(p => p.Name.Trim(), StringComparer.OrdinalIgnoreCase)
                .FirstOrDefault(g => g.Count() > 1) is
            { } duplicateName
        )
        {
            return $"Two people are named {PlainText.Shown(duplicateName.Key, 40)}. Each needs a unique name.";
        }

        foreach (var person in presence.People)
        {
            var name = PlainText.Shown(person.Name, 40);
            if (person.Name.Trim().Length == 0 || person.Name != name)
            {
                return "Each person needs a single-line name.";
            }

            if (person.Entity is null && person.Phone is null)
            {
                return $"{name} has no presence source. Choose a Home Assistant person or device_tracker entity, or "
                    + $"enter a phone's IP address.";
            }

            if (
                person.Entity is { } id
                && (
                    !IsValidEntityId(id)
                    || !id.StartsWith("person.", StringComparison.Ordinal)
                        && !id.StartsWith("device_tracker.", StringComparison.Ordinal)
                )
            )
            {
                return $"{PlainText.Shown(id, 60)} cannot report the presence of {name}. Use person.NAME or device_tracker.NAME.";
            }

            if (
                person.Phone is { } phone
                && (!IPAddress.TryParse(phone, out var address) || address.ToString() != phone)
            )
            {
                return $"{PlainText.Shown(phone, 45)} is not a valid IP address, such as 192.168.1.20.";
            }
        }

        return presence.People.Any(p => p.Phone is not null) && (presence.Node is null || presence.Cluster is null)
            ? "Choose the node that checks its network for phones."
            : null;
    }

    private static bool IsValidEntityId(string id) =>
        id.Split('.') is [{ Length: > 0 } domain, { Length: > 0 } name]
        && (domain + name).All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_');
}
