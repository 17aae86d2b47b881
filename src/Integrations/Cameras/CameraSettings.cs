using System.ComponentModel.DataAnnotations;
using System.Data.Common;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Cameras;

/// <summary>The stored Frigate connection settings. Passwords are stored in separate files.</summary>
/// <param name="Address">
/// For example, <c>http://frigate.lan:5000</c>, or <c>https://frigate.lan:8971</c> with an account.
/// </param>
/// <param name="User">Null if no authentication is used.</param>
/// <param name="Fingerprint">SHA-256 fingerprint of a certificate that no trusted CA has signed.</param>
/// <param name="Broker">The MQTT broker for Frigate's events; if null, Frigate is polled every few seconds.</param>
internal sealed record NvrSettings(Uri Address, string? User, string? Fingerprint, BrokerSettings? Broker);

/// <param name="Address">For example, <c>mqtts://broker.lan:8883</c>.</param>
/// <param name="User">Null if no authentication is used.</param>
/// <param name="Fingerprint">SHA-256 fingerprint of a certificate that no trusted CA has signed.</param>
/// <param name="Topic">Frigate's <c>mqtt.topic_prefix</c>.</param>
internal sealed record BrokerSettings(Uri Address, string? User, string? Fingerprint, string Topic);

/// <summary>
/// Rules for visitor notifications and for sending images outside the local network. The properties have setters
/// because init-only properties would lose their defaults when omitted from JSON.
/// </summary>
public sealed partial record CameraRules
{
    internal const int MaxCameras = 200;

    /// <summary>Sends a notification when a person arrives at an entrance.</summary>
    public bool Alerts { get; set; } = true;

    /// <summary>The entrance cameras. If null, entrances are inferred from the camera names.</summary>
    [MaxLength(MaxCameras)]
    public IReadOnlyList<string>? Entrances { get; set; }

    /// <summary>The cooldown, in minutes, after a notification for a camera.</summary>
    [Range(0, 1_440)]
    public int PauseMinutes { get; set; } = 5;

    /// <summary>Uses the names of faces that Frigate recognizes. If false, names are neither read nor stored.</summary>
    public bool Faces { get; set; } = true;

    /// <summary>The cameras whose images may be sent to a model outside the local network.</summary>
    [MaxLength(MaxCameras)]
    public IReadOnlyList<string> Cloud { get; set; } = [];

    /// <summary>
    /// The name of the configured model that analyzes images; null for any model with vision support.
    /// </summary>
    [MaxLength(60)]
    public string? Model { get; set; }

    internal bool IsEntrance(string camera) => Entrances?.Contains(camera) ?? EntranceNamePattern().IsMatch(camera);

    // Matches whole words only, so that outdoor_pool and indoor_kitchen do not count as doors.
    [GeneratedRegex(
        @"(?:\A|[_\-0-9])(?:front|back|rear|side|main|house|garage)?"
            + @"(?:door|doorbell|doorway|porch|entry|entryway|entrance|gate|gateway|drive|driveway)s?(?:cam|camera)?"
            + @"(?:\z|[_\-0-9])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex EntranceNamePattern();
}

/// <summary>The passwords of Frigate and its broker.</summary>
internal sealed class CameraSecrets(SecretProtector protector) : SecretFiles(protector, "cameras", "secret")
{
    public const string Nvr = "frigate";
    public const string Broker = "broker";

    /// <exception cref="IOException">The file exists but cannot be read.</exception>
    public string? ReadPassword(string key) => Exists(key) ? Read(key).TrimEnd('\r', '\n') : null;
}

/// <summary>
/// Stores the camera settings. Every method throws <see cref="DbException"/> if the database is unavailable.
/// </summary>
internal sealed class CameraSettingsStore(AppDb db)
{
    private const string ConnectionKey = "place";
    private const string RulesKey = "rules";
    private volatile CameraRules? _rules;

    public Task<NvrSettings?> GetConnectionAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                Read(context, ConnectionKey) is { } text
                    ? JsonSerializer.Deserialize(text, CamerasJson.Default.NvrSettings)
                    : null,
            cancellationToken
        );

    /// <summary>Saves the connection settings, or deletes them if <paramref name="settings"/> is null.</summary>
    /// <param name="settings">The new connection settings.</param>
    /// <param name="serverChanged">
    /// True for a different Frigate server. Its cameras are different even if the names match, so per-camera rules are
    /// reset.
    /// </param>
    /// <param name="cancellationToken">If cancelled in time, nothing is changed.</param>
    public async Task SaveAsync(NvrSettings? settings, bool serverChanged, CancellationToken cancellationToken)
    {
        var rules = await GetRulesAsync(cancellationToken);
        if (serverChanged)
        {
            rules = rules with { Cloud = [], Entrances = null };
        }

        await db.WriteAsync(
            context =>
            {
                if (settings is null)
                {
                    context.Set<CameraSettingsEntity>().Where(e => e.Section == ConnectionKey).ExecuteDelete();
                }
                else
                {
                    Write(context, ConnectionKey, JsonSerializer.Serialize(settings, CamerasJson.Default.NvrSettings));
                }

                if (serverChanged)
                {
                    Write(context, RulesKey, JsonSerializer.Serialize(rules, CamerasJson.Default.CameraRules));
                }
            },
            cancellationToken
        );
        _rules = rules;
    }

    public async ValueTask<CameraRules> GetRulesAsync(CancellationToken cancellationToken) =>
        _rules ??= await db.ReadAsync(
            context =>
                Read(context, RulesKey) is { } text
                    ? JsonSerializer.Deserialize(text, CamerasJson.Default.CameraRules)!
                    : new(),
            cancellationToken
        );

    public async Task SaveAsync(CameraRules rules, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            context => Write(context, RulesKey, JsonSerializer.Serialize(rules, CamerasJson.Default.CameraRules)),
            cancellationToken
        );
        _rules = rules;
    }

    private static string? Read(AppDbContext context, string section) =>
        context.Find<CameraSettingsEntity>(section)?.Json;

    private static void Write(AppDbContext context, string section, string json) =>
        context.Upsert(new CameraSettingsEntity { Section = section, Json = json });
}
