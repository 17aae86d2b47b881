using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Integrations.Home;

/// <summary>The address of Home Assistant and a long-lived access token.</summary>
internal sealed record HomeAccess(Uri Address, string Token, bool Simulated);

/// <summary>Stores the token in a separate file.</summary>
internal sealed class HomeSecrets(SecretProtector protector) : SecretFiles(protector, "home", "token");

/// <summary>
/// Stores the smart home settings. If no Home Assistant is connected and the demo is running, the demo's settings
/// apply.
/// </summary>
internal sealed class HomeSettingsStore(AppDb db, HomeSecrets secrets, DemoSimulator demo)
{
    public const string TokenKey = "home-assistant";
    private volatile StoredSettings? _stored;

    public event Action? Saved;

    /// <summary>The effective settings. Nothing is exposed before <see cref="LoadAsync"/> has run.</summary>
    public HomeSettings Settings =>
        _stored switch
        {
            { Address: not null, Settings: { } saved } => saved,
            not null when demo.Home is { } demoHome => _stored.Settings ?? FromDemo(demoHome),
            { Presence: { } presence } => new() { Presence = presence },
            { Settings: { } demoSettings } => WithoutDemoEntities(demoSettings),
            _ => new(),
        };

    /// <summary>Null if no Home Assistant is connected.</summary>
    public Uri? Address => _stored?.Address ?? demo.Home?.Address;

    /// <exception cref="DbException">The database cannot be read.</exception>
    public async ValueTask LoadAsync(CancellationToken cancellationToken)
    {
        if (_stored is not null)
        {
            return;
        }

        var row = await db.ReadAsync(context => context.Set<HomeSettingsEntity>().SingleOrDefault(), cancellationToken);
        _stored = row is null ? new(null, null) : ToSettings(row);
    }

    /// <summary>Returns null if Home Assistant is not set up.</summary>
    /// <exception cref="IOException">The token cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The token cannot be read.</exception>
    public async Task<HomeAccess?> GetAccessAsync(CancellationToken cancellationToken)
    {
        if (_stored?.Address is { } address)
        {
            var token = await Task.Run(() => secrets.Read(TokenKey), cancellationToken);
            return new(address, PastedText.Clean(token), Simulated: false);
        }

        return demo.Home is { } demoHome ? new(demoHome.Address, demoHome.Token, Simulated: true) : null;
    }

    /// <summary>
    /// Returns the initial settings for a connection. A different instance has no exposed entities but keeps the
    /// residents.
    /// </summary>
    public HomeSettings GetInitialSettings(Uri address) =>
        Address == address
            ? Settings
            : _stored switch
            {
                { Address: not null, Settings: { } saved } => new() { Presence = saved.Presence },
                { Presence: { } presence } => new() { Presence = presence },
                _ => WithoutDemoEntities(Settings),
            };

    /// <summary>Saves a new Home Assistant connection.</summary>
    public async Task ConnectAsync(Uri address, string token, HomeSettings settings)
    {
        using var change = await SecretChange.BeginAsync(secrets);
        change.Set(TokenKey, token);
        await SaveAsync(new(address, settings));
        change.Commit();
    }

    public Task UpdateAsync(HomeSettings settings) =>
        SaveAsync(Address is null ? new(null, null, settings.Presence) : _stored! with { Settings = settings });

    /// <summary>Deletes the connection and the exposed entities, but keeps the residents.</summary>
    public async Task DisconnectAsync()
    {
        if (_stored is not { Address: not null } saved)
        {
            return;
        }

        using var change = await SecretChange.BeginAsync(secrets);
        change.Delete(TokenKey);
        await SaveAsync(new(null, null, saved.Settings?.Presence));
        change.Commit();
    }

    /// <summary>
    /// Returns the settings that remain valid without the demo: the residents who have a phone address.
    /// </summary>
    private static HomeSettings WithoutDemoEntities(HomeSettings settings) =>
        new()
        {
            Presence = settings.Presence with
            {
                People =
                [
                    .. settings.Presence.People.Where(p => p.Phone is not null).Select(p => p with { Entity = null }),
                ],
            },
        };

    private async Task SaveAsync(StoredSettings storedSettings)
    {
        var row = new HomeSettingsEntity
        {
            Address = storedSettings.Address?.ToString(),
            SettingsJson = JsonSerializer.Serialize(storedSettings.Settings!, HomeJson.Default.HomeSettings),
            PresenceJson = storedSettings.Presence is null
                ? null
                : JsonSerializer.Serialize(storedSettings.Presence, HomeJson.Default.PresenceSettings),
        };
        await db.WriteAsync(context => context.Upsert(row), CancellationToken.None);
        _stored = storedSettings;
        Saved?.Invoke();
    }

    private static StoredSettings ToSettings(HomeSettingsEntity row) =>
        new(
            row.Address is null ? null : new(row.Address),
            JsonSerializer.Deserialize(row.SettingsJson, HomeJson.Default.HomeSettings),
            row.PresenceJson is null
                ? null
                : JsonSerializer.Deserialize(row.PresenceJson, HomeJson.Default.PresenceSettings)
        );

    private static HomeSettings FromDemo(DemoHome demoHome) =>
        new()
        {
            Entities = [.. demoHome.Exposed.Select(e => new ExposedEntity(e.Id, e.Name))],
            Presence = new()
            {
                People = [.. demoHome.People.Select(p => new Resident { Name = p.Name, Entity = p.Id })],
            },
        };

    private sealed record StoredSettings(Uri? Address, HomeSettings? Settings, PresenceSettings? Presence = null);
}
