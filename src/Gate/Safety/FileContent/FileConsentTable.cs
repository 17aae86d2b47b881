namespace Jarvis.Safety;

/// <summary>Stores which recipients may read file content. A row without a conversation or an end applies always.</summary>
internal sealed class FileConsentTable(StatementCache sql)
{
    private const long Never = long.MaxValue;

    /// <summary>Saves a consent. One that applies always is never replaced by a shorter one.</summary>
    public void Save(string recipient, string conversation, DateTimeOffset? until) =>
        sql.Execute(
            "INSERT INTO file_consents VALUES ($0, $1, $2) ON CONFLICT DO UPDATE SET until = max(until, $2)",
            recipient,
            conversation,
            until is { } end ? ApprovalTable.ToUnixMilliseconds(end) : Never
        );

    public bool Covers(string recipient, string conversation, DateTimeOffset now) =>
        sql.QueryInt64(
            "SELECT COUNT(*) FROM file_consents WHERE recipient = $0 AND conversation IN ('', $1) AND until > $2",
            recipient,
            conversation,
            ApprovalTable.ToUnixMilliseconds(now)
        ) > 0;

    public bool IsAlways(string recipient) =>
        sql.QueryInt64(
            "SELECT COUNT(*) FROM file_consents WHERE recipient = $0 AND conversation = '' AND until = $1",
            recipient,
            Never
        ) > 0;

    public List<(string Recipient, string Conversation)> List() =>
        sql.Query("SELECT recipient, conversation FROM file_consents", row => (row.GetString(0), row.GetString(1)));

    /// <summary>Deletes the recipient's consent for one conversation, or with null all its consents.</summary>
    public void Delete(string recipient, string? conversation) =>
        sql.Execute(
            "DELETE FROM file_consents WHERE recipient = $0 AND ($1 IS NULL OR conversation = $1)",
            recipient,
            conversation
        );
}
