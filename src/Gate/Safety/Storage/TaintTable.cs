using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>The sources of the untrusted text that an API key has read, and when its taint expires.</summary>
internal sealed record StoredTaint(string Key, IReadOnlyList<UntrustedSource> Sources, DateTimeOffset Until);

/// <summary>Stores the taint of API keys.</summary>
internal sealed class TaintTable(StatementCache sql)
{
    public List<StoredTaint> List(DateTimeOffset now) =>
        sql.Query(
            "SELECT key, sources, until FROM taints WHERE until > $0",
            r => new StoredTaint(
                r.GetString(0),
                ReadSources(r.GetString(1)),
                DateTimeOffset.FromUnixTimeMilliseconds(r.GetInt64(2))
            ),
            ApprovalTable.ToUnixMilliseconds(now)
        );

    public void Save(StoredTaint taint, DateTimeOffset now)
    {
        sql.Execute("DELETE FROM taints WHERE until <= $0", ApprovalTable.ToUnixMilliseconds(now));
        sql.Execute(
            "INSERT OR REPLACE INTO taints VALUES ($0, $1, $2)",
            taint.Key,
            JsonSerializer.Serialize(taint.Sources.ToList(), SafetyJson.Default.ListUntrustedSource),
            ApprovalTable.ToUnixMilliseconds(taint.Until)
        );
    }

    /// <summary>Never returns an empty list, so that a key stays tainted whatever its row contains.</summary>
    private static List<UntrustedSource> ReadSources(string text)
    {
        try
        {
            var sources = JsonSerializer.Deserialize(text, SafetyJson.Default.ListUntrustedSource) ?? [];
            if (sources.Count > 0 && sources.TrueForAll(source => source is { Text: not null, Targets: not null }))
            {
                return sources;
            }
        }
        catch (JsonException)
        {
            // The row is damaged.
        }

        return [UntrustedSource.FromText(text)];
    }
}
