using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;

namespace Jarvis.Maintenance.Backups;

/// <summary>The connection to a Proxmox Backup Server.</summary>
internal sealed record PbsConnectionSettings(
    string Key,
    string Name,
    Uri Address,
    string? Fingerprint,
    bool MayBeOffline
)
{
    public const string TokenName = "token";

    public static readonly ConnectionKind<PbsConnectionSettings> Kind = new(
        new("backup-server", PbsSettingsJson.Default.PbsConnectionSettings) { Id = server => server.Key },
        "Backups → Backup servers"
    )
    {
        Secrets = server =>
            [SecretField.ForOrigin(TokenName, $"the API token of the backup server {server.Name}", server.Address)],
    };
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(PbsConnectionSettings))]
internal sealed partial class PbsSettingsJson : JsonSerializerContext;
