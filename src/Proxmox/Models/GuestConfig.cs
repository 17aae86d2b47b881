using System.Globalization;
using System.Text.Json;

namespace Jarvis.Proxmox;

/// <summary>A guest's configuration: all settings by Proxmox key, with typed properties for the common ones.</summary>
public sealed class GuestConfig
{
    private static readonly string[] DiskKeys =
    [
        "scsi",
        "virtio",
        "sata",
        "ide",
        "efidisk",
        "tpmstate",
        "rootfs",
        "mp",
        "unused",
    ];

    public GuestConfig(IReadOnlyDictionary<string, string> settings) => Settings = settings;

    internal GuestConfig(IReadOnlyDictionary<string, JsonElement> settings) =>
        Settings = settings.ToDictionary(setting => setting.Key, setting => ToText(setting.Value));

    /// <summary>Parses a configuration file, up to its first snapshot section.</summary>
    internal GuestConfig(string file) =>
        Settings = file.Split('\n')
            .TakeWhile(line => !line.StartsWith('['))
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split(':', 2, StringSplitOptions.TrimEntries))
            .Where(pair => pair.Length == 2)
            .DistinctBy(pair => pair[0])
            .ToDictionary(pair => pair[0], pair => pair[1]);

    public IReadOnlyDictionary<string, string> Settings { get; }

    /// <summary>Creates a configuration from the JSON object that Proxmox returns for it.</summary>
    public static GuestConfig FromJson(JsonElement config) =>
        new(
            config
                .EnumerateObject()
                .DistinctBy(setting => setting.Name)
                .ToDictionary(setting => setting.Name, setting => setting.Value)
        );

    /// <summary>The name of a VM or the host name of a container.</summary>
    public string? Name => this["name"] ?? this["hostname"];

    public int? Cores => GetNumber("cores");

    public int? Sockets => GetNumber("sockets");

    /// <summary>Memory in MiB. The other memory properties use the same unit.</summary>
    public int? MemoryMib => GetNumber("memory", "current");

    public int? BalloonMib => GetNumber("balloon");

    public int? SwapMib => GetNumber("swap");

    public string? Description => this["description"];

    public string? Boot => this["boot"];

    public string? OsType => this["ostype"];

    public string? Lock => this["lock"] is { Length: > 0 } name ? name : null;

    /// <summary>The configuration digest. Send it with a change to avoid overwriting a concurrent change.</summary>
    public string? Digest => this["digest"];

    public bool OnBoot => this["onboot"] == "1";

    public bool Template => this["template"] == "1";

    public bool Protection => this["protection"] == "1";

    /// <summary>Whether the QEMU guest agent is enabled in the configuration.</summary>
    public bool HasAgent => this["agent"] is { } agent && PropertyString.Parse(agent, "enabled")["enabled"] == "1";

    public IReadOnlyList<string> Tags =>
        this["tags"]?.Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>
    /// Drives and mount points by key, such as <c>scsi0</c>. The volume is under <c>file</c> or <c>volume</c>.
    /// </summary>
    public IReadOnlyDictionary<string, PropertyString> Disks => GetNumberedSettings(DiskKeys, "volume");

    public IReadOnlyDictionary<string, PropertyString> Networks => GetNumberedSettings(["net"], "model");

    public string? this[string key] => Settings.GetValueOrDefault(key);

    private static string ToText(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString()!,
            JsonValueKind.True => "1",
            JsonValueKind.False => "0",
            JsonValueKind.Null => "",
            _ => value.GetRawText(),
        };

    private int? GetNumber(string key, string part = "value") =>
        this[key] is { } text
        && int.TryParse(
            PropertyString.Parse(text, part)[part],
            NumberStyles.Integer,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : null;

    private Dictionary<string, PropertyString> GetNumberedSettings(string[] prefixes, string defaultKey) =>
        Settings
            .Where(setting =>
                Array.Exists(prefixes, prefix =>
                    setting.Key.StartsWith(prefix, StringComparison.Ordinal)
                    && (setting.Key.Length == prefix.Length || int.TryParse(setting.Key.AsSpan(prefix.Length), out _))
                )
                && setting.Key != "scsihw"
            )
            .ToDictionary(setting => setting.Key, setting => PropertyString.Parse(setting.Value, defaultKey));
}
