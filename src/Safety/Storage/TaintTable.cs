namespace Jarvis.Safety;

/// <summary>The sources of the untrusted text that an API key has read, and when its taint expires.</summary>
internal sealed record StoredTaint(string Key, IReadOnlyList<string> Sources, DateTimeOffset Until);

/// <summary>Stores the taint of API keys.</summary>
internal sealed class TaintTable(StatementCache sql)
{
    private const char Separator = '\n';

    public List<StoredTaint> List(DateTimeOffset now) =>
        sql.Query(
            "SELECT key, sources, until FROM taints WHERE until > $0",
            r => new StoredTaint(
                r.GetString(0),
                r.GetString(1).Split(Separator),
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
            string.Join(Separator, taint.Sources),
            ApprovalTable.ToUnixMilliseconds(taint.Until)
        );
    }
}
