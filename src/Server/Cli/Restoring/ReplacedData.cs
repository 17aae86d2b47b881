using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>The accounts, credentials and standing approvals in a data folder that a restore replaces.</summary>
internal sealed class ReplacedData
{
    private static readonly string[] Tables =
    [
        "schema_versions",
        "accounts",
        "password_file",
        "second_factors",
        "passkeys",
        "second_factor_policy",
        "oidc_provider",
        "oidc_links",
        "api_keys",
        "wall_tokens",
        "oauth_clients",
        "oauth_grants",
        "messenger_links",
        "power_settings",
    ];

    /// <summary>The kinds of documents that have replaced some of these tables.</summary>
    private static readonly string[] DocumentKinds = ["second-factor-policy", "oidc-provider", "power-settings"];

    private readonly Dictionary<string, List<RawRow>> _rows;
    private readonly Dictionary<string, List<RawRow>> _documents;

    /// <summary>The time of the backup's last event that this folder has too. Null if it has them all.</summary>
    private readonly long? _divergedAt;

    /// <exception cref="DbException">The folder's accounts cannot be read.</exception>
    /// <exception cref="IOException">The folder has no accounts database.</exception>
    public ReplacedData(DataFolder folder, DataFolder restored)
    {
        if (DataFiles.Inspect(folder, AppDb.Name).Absence is { } absence)
        {
            throw new IOException($"{AppDb.Name} {absence}");
        }

        using var database = RawDatabase.OpenReadOnly(folder.File(AppDb.Name));
        Folder = folder;
        _rows = Tables.ToDictionary(table => table, database.ReadTable, StringComparer.Ordinal);
        _documents = DocumentKinds.ToDictionary(kind => kind, database.ReadDocuments, StringComparer.Ordinal);
        Schedules = RawSchedules.Read(database);
        _divergedAt = FindDivergence(folder, restored);
    }

    public DataFolder Folder { get; }

    public List<RawRow> Schedules { get; }

    /// <summary>
    /// Whether this folder continues the backup. Otherwise it comes from an older backup or snapshot, and its rows can be
    /// older than the restored ones.
    /// </summary>
    public bool IsNewer => _divergedAt is null;

    public List<RawRow> GetRows(string table) => _rows[table];

    public List<RawRow> GetDocuments(string kind) => _documents[kind];

    /// <summary>Returns the row that has the same values in these columns.</summary>
    public RawRow? Find(string table, RawRow row, params string[] columns) =>
        _rows[table].Find(other => other.Matches(row, columns));

    /// <summary>Whether this folder once had what was created at that time, so that its absence is a revocation.</summary>
    public bool HasSeen(long createdAt) => _divergedAt is null || createdAt <= _divergedAt;

    /// <summary>False for a new installation, and for one that was set up again after its database was lost.</summary>
    public bool IsSameInstallation(RawDatabase restored) =>
        restored.ReadTable("accounts").Exists(account => Find("accounts", account, "name", "created_at") is not null)
        || restored
            .ReadTable("schema_versions")
            .Exists(schema => Find("schema_versions", schema, "owner", "at") is not null);

    private static long? FindDivergence(DataFolder folder, DataFolder restored)
    {
        try
        {
            using var backupEvents = RawDatabase.OpenReadOnly(restored.File(DataFiles.Events));
            using var ownEvents = RawDatabase.OpenReadOnly(folder.File(DataFiles.Events));
            foreach (var (index, row) in backupEvents.Query("SELECT id, at, hash FROM events ORDER BY id DESC").Index())
            {
                if (ownEvents.Query("SELECT 1 FROM events WHERE id = $0 AND hash = $1", row["id"], row["hash"]).Any())
                {
                    return index == 0 ? null : row.GetNumber("at");
                }
            }

            return null;
        }
        catch (DbException)
        {
            // Without the event logs, everything that the folder lacks counts as revoked.
            return null;
        }
    }
}
