using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>The sources of the untrusted text that an API key has read, and when its taint expires.</summary>
internal sealed record StoredTaint(string Key, IReadOnlyList<UntrustedSource> Sources, DateTimeOffset Until);

/// <summary>Stores the taint of API keys.</summary>
internal sealed class TaintTable(SqliteConnection connection)
{
    public List<StoredTaint> List(DateTimeOffset now) =>
        [
            .. connection
                .Query<TaintRow>("SELECT key, sources, until FROM taints WHERE until > @now", new { now })
                .Select(row => new StoredTaint(row.Key, ReadSources(row.Sources), row.Until)),
        ];

    public void Save(StoredTaint taint, DateTimeOffset now)
    {
        var sources = JsonSerializer.Serialize(taint.Sources.ToList(), SafetyJson.Default.ListUntrustedSource);
        connection.Execute("DELETE FROM taints WHERE until <= @now", new { now });
        connection.Execute(
            "INSERT OR REPLACE INTO taints VALUES (@Key, @Sources, @Until)",
            new TaintRow(taint.Key, sources, taint.Until)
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

    internal sealed record TaintRow(string Key, string Sources, DateTimeOffset Until);
}
