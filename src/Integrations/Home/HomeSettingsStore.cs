using System.Data.Common;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Home;

/// <summary>The address of Home Assistant and a long-lived access token.</summary>
internal sealed record HomeAccess(Uri Address, string Token, bool Simulated);

/// <summary>The smart home settings that were saved for the demo's Home Assistant.</summary>
internal sealed record DemoHomeSettings(HomeSettings Settings);

/// <summary>
/// Selects the smart home settings and the Home Assistant that apply: the demo's, if it is running and no Home Assistant is
/// connected.
/// </summary>
internal sealed class HomeSettingsStore
{
    private static readonly ApiError NotConnected = ApiError.Conflict(
        "HOME_NONE",
        "Connect Home Assistant first. Without it, presence can be detected only by a phone's IP address."
    );
    private readonly ConnectionStore<HomeAssistantSettings> _connections;
    private readonly Documents<HomeSettings> _settings;
    private readonly Documents<DemoHomeSettings> _demoSettings;
    private readonly DemoSimulator _demo;

    public HomeSettingsStore(
        ConnectionStore<HomeAssistantSettings> connections,
        Documents<HomeSettings> settings,
        Documents<DemoHomeSettings> demoSettings,
        DemoSimulator demo
    )
    {
        _connections = connections;
        _settings = settings;
        _demoSettings = demoSettings;
        _demo = demo;
        connections.Documents.Changed += _ => Saved?.Invoke();
        settings.Changed += _ => Saved?.Invoke();
        demoSettings.Changed += _ => Saved?.Invoke();
    }

    public event Action? Saved;

    /// <summary>The effective settings. Nothing is exposed while they cannot be read.</summary>
    public HomeSettings Settings =>
        UsesDemo ? (_demoSettings.FindCached() ?? _demoSettings.FindDefault("")!).Settings : OwnSettings;

    /// <summary>Null if no Home Assistant is connected.</summary>
    public Uri? Address => UsesDemo ? _demo.Home?.Address : _connections.Documents.FindCached()?.Address;

    private HomeSettings OwnSettings => _settings.FindCached() ?? _settings.FindDefault("")!;

    private bool UsesDemo => _demo.Home is not null && _connections.Documents.ListCached() is [];

    public static void Register(IServiceCollection services) =>
        services
            .AddConnections(HomeAssistantSettings.Kind)
            .AddDocuments(
                new DocumentKind<HomeSettings>("home-settings", HomeJson.Default.HomeSettings)
                {
                    Validate = HomeSettingsValidator.Validate,
                    IsEditable = true,
                },
                (provider, _) =>
                    provider.GetRequiredService<Documents<DemoHomeSettings>>().FindCached() is { } stored
                        ? WithoutDemoEntities(stored.Settings)
                        : new()
            )
            .AddDocuments(
                new DocumentKind<DemoHomeSettings>("demo-home-settings", HomeJson.Default.DemoHomeSettings)
                {
                    Validate = stored => HomeSettingsValidator.Validate(stored.Settings),
                    IsEditable = true,
                },
                (provider, _) =>
                    new(provider.GetRequiredService<DemoSimulator>().Home is { } home ? FromDemo(home) : new())
            )
            .AddSingleton<HomeSettingsStore>();

    /// <summary>Returns the effective settings.</summary>
    /// <exception cref="DbException">They cannot be read.</exception>
    public async Task<Versioned<HomeSettings>> GetVersionedAsync(CancellationToken cancellationToken)
    {
        if (!UsesDemo)
        {
            return await _settings.GetVersionedAsync(cancellationToken);
        }

        var (stored, version) = await _demoSettings.GetVersionedAsync(cancellationToken);
        return new(stored.Settings, version);
    }

    /// <summary>Returns the saved connection, which is never the demo's.</summary>
    /// <exception cref="DbException">It cannot be read.</exception>
    public Connection<HomeAssistantSettings>? FindConnection() => _connections.Find();

    /// <summary>Returns null if Home Assistant is not set up.</summary>
    /// <exception cref="DbException">The connection cannot be read.</exception>
    /// <exception cref="SecretUnavailableException">The token cannot be decrypted.</exception>
    public HomeAccess? GetAccess()
    {
        if (FindConnection() is { } connection)
        {
            return ToAccess(connection);
        }

        return _demo.Home is { } demoHome ? new(demoHome.Address, demoHome.Token, Simulated: true) : null;
    }

    /// <exception cref="SecretUnavailableException">The token cannot be decrypted.</exception>
    public static HomeAccess ToAccess(Connection<HomeAssistantSettings> connection) =>
        new(
            connection.Settings.Address,
            PastedText.Clean(connection.GetSecret(HomeAssistantSettings.TokenName) ?? ""),
            Simulated: false
        );

    /// <summary>Returns the settings for an instance, or for none. Only the residents move to another instance.</summary>
    public HomeSettings GetSettingsFor(Uri? address) =>
        address is not null && address == Address ? Settings : new() { Presence = OwnSettings.Presence };

    /// <summary>Replaces the settings inside a write, and discards those of the demo.</summary>
    public void Replace(SqliteConnection database, HomeSettings settings)
    {
        _settings.Save(database, settings);
        _demoSettings.Delete(database);
    }

    /// <summary>Saves a form. Returns the error, or null.</summary>
    public Task<ApiError?> SaveAsync(HomeSettings settings, long? version, CancellationToken cancellationToken) =>
        _settings.Db.WriteAsync(
            database => UsesDemo ? SaveForDemo(database, settings, version) : Save(database, settings, version),
            cancellationToken
        );

    private ApiError? SaveForDemo(SqliteConnection database, HomeSettings settings, long? version)
    {
        var merged = _demoSettings.Merge(database, new DemoHomeSettings(settings), version);
        if (!merged.Failed)
        {
            _demoSettings.Save(database, merged.Value.Value);
        }

        return merged.Error;
    }

    private ApiError? Save(SqliteConnection database, HomeSettings settings, long? version)
    {
        var merged = _settings.Merge(database, settings, version);
        if (merged.Failed)
        {
            return merged.Error;
        }

        var changed = merged.Value.Value;
        if (Address is null && AddsEntity(changed))
        {
            return NotConnected;
        }

        Replace(database, Address is null ? new() { Presence = changed.Presence } : changed);
        return null;
    }

    private bool AddsEntity(HomeSettings settings) =>
        settings.Entities.Count > 0
        || settings.Presence.People.Any(person =>
            person.Entity is not null && OwnSettings.Presence.People.All(existing => existing.Entity != person.Entity)
        );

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

    private static HomeSettings FromDemo(DemoHome demoHome) =>
        new()
        {
            Entities = [.. demoHome.Exposed.Select(e => new ExposedEntity(e.Id, e.Name))],
            Presence = new()
            {
                People = [.. demoHome.People.Select(p => new Resident { Name = p.Name, Entity = p.Id })],
            },
        };
}
