using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>Stores which recipients may read file content. A row without a conversation or an end applies always.</summary>
internal sealed class FileConsentTable(SqliteConnection connection)
{
    private const long Never = long.MaxValue;

    /// <summary>Saves a consent. One that applies always is never replaced by a shorter one.</summary>
    public void Save(string recipient, string conversation, DateTimeOffset? until) =>
        connection.Execute(
            """
            INSERT INTO file_consents VALUES (@recipient, @conversation, @until)
            ON CONFLICT DO UPDATE SET until = max(until, @until)
            """,
            new
            {
                recipient,
                conversation,
                until = until?.ToUnixTimeMilliseconds() ?? Never,
            }
        );

    public bool Covers(string recipient, string conversation, DateTimeOffset now) =>
        connection.ExecuteScalar<bool>(
            """
            SELECT COUNT(*) > 0 FROM file_consents
            WHERE recipient = @recipient AND conversation IN ('', @conversation) AND until > @now
            """,
            new
            {
                recipient,
                conversation,
                now,
            }
        );

    public bool IsAlways(string recipient) =>
        connection.ExecuteScalar<bool>(
            "SELECT COUNT(*) > 0 FROM file_consents WHERE recipient = @recipient AND conversation = '' AND until = @Never",
            new { recipient, Never }
        );

    public IEnumerable<FileConsentRow> List() =>
        connection.Query<FileConsentRow>("SELECT recipient, conversation FROM file_consents");

    /// <summary>Deletes the recipient's consent for one conversation, or with null all its consents.</summary>
    public void Delete(string recipient, string? conversation) =>
        connection.Execute(
            """
            DELETE FROM file_consents
            WHERE recipient = @recipient AND (@conversation IS NULL OR conversation = @conversation)
            """,
            new { recipient, conversation }
        );

    internal sealed record FileConsentRow(string Recipient, string Conversation);
}
