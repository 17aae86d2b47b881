using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Demo;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Home;

/// <summary>The address of Home Assistant and a long-lived access token.</summary>
internal sealed record HomeAccess(Uri Address, string Token, bool Simulated);

/// <summary>Stores the token in a separate file.</summary>
internal sealed class HomeSecrets(DataFolder folder) : SecretFiles(folder, "home", "token");

/// <summary>
/// Stores the smart home settings. If no Home Assistant is connected and the demo is running, the demo's settings
/// apply.
/// </summary>
internal sealed class HomeSettingsStore(AppDb db, DataFolder folder, HomeSecrets secrets, DemoSimulator demo)
{
    internal const string Tables = """
        CREATE TABLE home_settings (id INTEGER PRIMARY KEY CHECK (id = 1), address TEXT, settings TEXT NOT NULL);
        CREATE TABLE home_presence (id INTEGER PRIMARY KEY, person TEXT NOT NULL, home INTEGER NOT NULL, moved INTEGER NOT NULL, at INTEGER NOT NULL);
        CREATE INDEX home_presence_of ON home_presence (person, at);
        """;

    /// <summary>
    /// Stores the residents while no Home Assistant is connected, because settings without an address belong to the
    /// demo.
    /// </summary>
    internal const string AddPresenceColumn = "ALTER TABLE home_settings ADD COLUMN presence TEXT";
    private const string TokenKey = "home-assistant";
    private volatile StoredSettings? _stored;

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

        _stored = await db.ReadAsync(
            connection =>
            {
                using var command = connection.Command("SELECT address, settings, presence FROM home_settings");
                using var row = command.ExecuteReader();
                return !row.Read()
                    ? new StoredSettings(null, null)
                    : new(
                        row.IsDBNull(0) ? null : new(row.GetString(0)),
                        JsonSerializer.Deserialize(row.GetString(1), HomeJson.Default.HomeSettings),
                        row.IsDBNull(2)
                            ? null
                            : JsonSerializer.Deserialize(row.GetString(2), HomeJson.Default.PresenceSettings)
                    );
            },
            cancellationToken
        );
    }

    /// <summary>Returns null if Home Assistant is not set up.</summary>
    /// <exception cref="IOException">The token cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The token cannot be read.</exception>
    public async Task<HomeAccess?> GetAccessAsync(CancellationToken cancellationToken) =>
        _stored?.Address is { } address
            ? new(
                address,
                PastedText.Clean(
                    TextFile.Decode(await File.ReadAllBytesAsync(secrets.GetPath(TokenKey), cancellationToken))
                ),
                Simulated: false
            )
        : demo.Home is { } demoHome ? new(demoHome.Address, demoHome.Token, Simulated: true)
        : null;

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
        using var change = await folder.LockForChangeAsync(CancellationToken.None);
        using var swap = secrets.Replace(TokenKey, token);
        await SaveAsync(new(address, settings));
        swap.Commit();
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

        using var change = await folder.LockForChangeAsync(CancellationToken.None);
        await SaveAsync(new(null, null, saved.Settings?.Presence));
        secrets.Remove(TokenKey);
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
        await db.WriteAsync(
            connection =>
                connection.Run(
                    "INSERT INTO home_settings (id, address, settings, presence) VALUES (1, $0, $1, $2) ON "
                        + "CONFLICT (id) DO UPDATE SET address = $0, settings = $1, presence = $2",
                    storedSettings.Address?.ToString(),
                    JsonSerializer.Serialize(storedSettings.Settings!, HomeJson.Default.HomeSettings),
                    storedSettings.Presence is null
                        ? null
                        : JsonSerializer.Serialize(storedSettings.Presence, HomeJson.Default.PresenceSettings)
                ),
            CancellationToken.None
        );
        _stored = storedSettings;
    }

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
