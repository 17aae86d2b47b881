using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Conversations;

/// <summary>An entry in the conversation list.</summary>
public sealed record ChatSession(string Id, string Title, DateTimeOffset StartedAt, DateTimeOffset UsedAt);

/// <summary>
/// A message as shown to the user. An answer includes its provider and tool calls. The role is <c>user</c>,
/// <c>assistant</c>, or <c>outcome</c> for the result of a call that ended after its answer.
/// </summary>
public sealed record ChatLine(
    int Number,
    string Role,
    string Text,
    DateTimeOffset At,
    string? Provider,
    IReadOnlyList<ChatToolLine> Tools,
    ChatDetails? Details
);

/// <summary>
/// Details of an answer: the model and why it was selected, usage and cost, any unverified claim, proposals, timing,
/// and why it ended early.
/// </summary>
public sealed record ChatDetails(
    string? Model,
    IReadOnlyList<string> Reasons,
    TurnEvent.Usage? Usage,
    string? Unproven,
    IReadOnlyList<ChatProposal> Proposals,
    string? Error,
    bool Stopped,
    ChatTruncationReason? Cut = null,
    TurnEvent.Timing? Timing = null
);

/// <summary>The history for the next turn: a summary of the older turns, and the messages after it.</summary>
internal sealed record ConversationHistory(string? Summary, IReadOnlyList<HistoryLine> Lines, bool Tainted)
{
    public static ConversationHistory Empty { get; } = new(null, [], false);

    /// <summary>Whether the last line is a user message without an answer.</summary>
    public bool IsUnanswered => Lines is [.., { Role: "user" }];

    /// <summary>The provider of the last answer.</summary>
    public string? Provider => Lines.LastOrDefault(l => l.Role is "assistant")?.Provider;

    public List<ChatMessage> History => [.. Lines.SelectMany(l => l.Messages)];
}

internal sealed record HistoryLine(int Number, string Role, string? Provider, IReadOnlyList<ChatMessage> Messages);

/// <summary>A conversation with lines that memory extraction has not processed yet.</summary>
internal sealed record UnprocessedConversation(string Id, string UserName, bool Tainted, int LastLine);

/// <summary>Stores conversations. Each is visible only to its owner.</summary>
internal sealed class ConversationStore(AppDb db, TimeProvider time)
{
    internal const string CreateTablesSql =
        "CREATE TABLE chats (id TEXT PRIMARY KEY, person TEXT NOT NULL, title TEXT NOT NULL, "
        + "started_at INTEGER NOT NULL, used_at INTEGER NOT NULL) WITHOUT ROWID;"
        + "CREATE INDEX chats_of ON chats (person, used_at);"
        + "CREATE TABLE chat_lines (chat TEXT NOT NULL REFERENCES chats (id) ON DELETE CASCADE, number "
        + "INTEGER NOT NULL, role TEXT NOT NULL, text TEXT NOT NULL, at INTEGER NOT NULL, provider TEXT, "
        + "tools TEXT, messages TEXT NOT NULL, PRIMARY KEY (chat, number)) WITHOUT ROWID";

    internal const string AddDetailsColumnsSql =
        "ALTER TABLE chat_lines ADD COLUMN details TEXT; ALTER TABLE chats ADD COLUMN summary TEXT; "
        + "ALTER TABLE chats ADD COLUMN summary_line INTEGER NOT NULL DEFAULT 0; "
        + "ALTER TABLE chats ADD COLUMN tainted INTEGER NOT NULL DEFAULT 0";

    internal const string AddNotedColumnSql = "ALTER TABLE chats ADD COLUMN noted INTEGER NOT NULL DEFAULT 0";

    public const int MaxConversationsPerUser = 200;
    private const int MaxTitleLength = 80;
    private const int MaxLines = 200;
    private const int MaxExportedLines = 10_000;

    /// <summary>
    /// Lists a user's conversations, newest first. With search text, lists only those that contain it.
    /// </summary>
    public Task<IReadOnlyList<ChatSession>> ListAsync(
        string userName,
        string? searchText,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<ChatSession>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "SELECT id, title, started_at, used_at FROM chats WHERE person = $person AND ($words = '' OR "
                        + "title LIKE $like ESCAPE '\\' OR EXISTS (SELECT 1 FROM chat_lines WHERE chat = chats.id AND "
                        + "text LIKE $like ESCAPE '\\')) ORDER BY used_at DESC LIMIT $most",
                    ("$person", userName),
                    ("$words", searchText ?? ""),
                    ("$like", $"%{EscapeLike(searchText ?? "")}%"),
                    ("$most", MaxConversationsPerUser)
                );
                using var reader = command.ExecuteReader();
                var all = new List<ChatSession>();
                while (reader.Read())
                {
                    all.Add(
                        new(
                            reader.GetString(0),
                            reader.GetString(1),
                            FromUnixMilliseconds(reader.GetInt64(2)),
                            FromUnixMilliseconds(reader.GetInt64(3))
                        )
                    );
                }

                return all;
            },
            cancellationToken
        );

    /// <summary>
    /// Returns the most recent lines in chronological order, or null if the user has no such conversation.
    /// </summary>
    public Task<IReadOnlyList<ChatLine>?> GetLinesAsync(
        string userName,
        string id,
        bool all,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<ChatLine>?>(
            connection =>
            {
                if (!IsOwnedBy(connection, userName, id))
                {
                    return null;
                }

                using var command = CreateCommand(
                    connection,
                    "SELECT number, role, text, at, provider, tools, details FROM chat_lines WHERE chat = $id "
                        + "ORDER BY number DESC LIMIT $most",
                    ("$id", id),
                    ("$most", all ? MaxExportedLines : MaxLines)
                );
                using var reader = command.ExecuteReader();
                var lines = new List<ChatLine>();
                while (reader.Read())
                {
                    lines.Add(
                        new(
                            reader.GetInt32(0),
                            reader.GetString(1),
                            reader.GetString(2),
                            FromUnixMilliseconds(reader.GetInt64(3)),
                            reader.IsDBNull(4) ? null : reader.GetString(4),
                            reader.IsDBNull(5)
                                ? []
                                : JsonSerializer.Deserialize(
                                    reader.GetString(5),
                                    AgentJson.Default.IReadOnlyListChatToolLine
                                )!,
                            reader.IsDBNull(6)
                                ? null
                                : JsonSerializer.Deserialize(reader.GetString(6), AgentJson.Default.ChatDetails)
                        )
                    );
                }

                lines.Reverse();
                return lines;
            },
            cancellationToken
        );

    /// <summary>Returns the history to send to a model, or null if the user has no such conversation.</summary>
    public Task<ConversationHistory?> GetHistoryAsync(
        string userName,
        string id,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<ConversationHistory?>(
            connection =>
            {
                using var chat = CreateCommand(
                    connection,
                    "SELECT summary, summary_line, tainted FROM chats WHERE id = $id AND person = $person",
                    ("$id", id),
                    ("$person", userName)
                );
                using var chatReader = chat.ExecuteReader();
                if (!chatReader.Read())
                {
                    return null;
                }

                var (summary, line, tainted) = (
                    chatReader.IsDBNull(0) ? null : chatReader.GetString(0),
                    chatReader.GetInt32(1),
                    chatReader.GetBoolean(2)
                );
                using var command = CreateCommand(
                    connection,
                    "SELECT number, role, provider, messages FROM chat_lines WHERE chat = $id AND number > $line "
                        + "ORDER BY number DESC LIMIT $most",
                    ("$id", id),
                    ("$line", line),
                    ("$most", MaxLines)
                );
                using var reader = command.ExecuteReader();
                var lines = new List<HistoryLine>();
                while (reader.Read())
                {
                    lines.Add(
                        new(
                            reader.GetInt32(0),
                            reader.GetString(1),
                            reader.IsDBNull(2) ? null : reader.GetString(2),
                            JsonSerializer.Deserialize<List<ChatMessage>>(
                                reader.GetSpan(3),
                                AIJsonUtilities.DefaultOptions
                            )!
                        )
                    );
                }

                lines.Reverse();
                return new(summary, lines, tainted);
            },
            cancellationToken
        );

    /// <summary>
    /// Saves a summary of the lines up to and including this one, unless a later summary exists. The lines are kept for
    /// display.
    /// </summary>
    public Task SaveSummaryAsync(string id, int line, string summary, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Execute(
                    connection,
                    "UPDATE chats SET summary = $summary, summary_line = $line WHERE id = $id AND summary_line < $line",
                    ("$summary", summary),
                    ("$line", line),
                    ("$id", id)
                ),
            cancellationToken
        );

    /// <summary>
    /// Returns the calls since a given time that were running or awaiting approval and have no posted outcome, with
    /// their conversation and owner.
    /// </summary>
    public Task<IReadOnlyList<(string Id, string Person, ChatToolLine Call)>> GetPendingCallsAsync(
        DateTimeOffset since,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(string, string, ChatToolLine)>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "SELECT id, person, tools FROM chat_lines JOIN chats ON id = chat WHERE role = 'assistant' "
                        + "AND at >= $since AND (tools LIKE '%\"Running\"%' OR tools LIKE '%\"AwaitingApproval\"%') "
                        + "ORDER BY at DESC LIMIT $most",
                    ("$since", since.ToUnixTimeMilliseconds()),
                    ("$most", MaxLines)
                );
                using var reader = command.ExecuteReader();
                var all = new List<(string Id, string Person, ChatToolLine Call)>();
                while (reader.Read())
                {
                    all.AddRange(
                        JsonSerializer
                            .Deserialize(reader.GetString(2), AgentJson.Default.IReadOnlyListChatToolLine)!
                            .Where(c => c.IsOpen)
                            .Select(c => (reader.GetString(0), reader.GetString(1), c))
                    );
                }

                return [.. all.Where(o => !HasOutcome(connection, o.Id, o.Call.ApprovalId ?? o.Call.AuditId!))];
            },
            cancellationToken
        );

    /// <summary>Whether the outcome of this call or approval has been posted to the conversation.</summary>
    public Task<bool> HasOutcomeAsync(string id, string call, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => HasOutcome(connection, id, call), cancellationToken);

    /// <summary>
    /// Returns conversations with unprocessed lines that are idle or have reached the line threshold.
    /// </summary>
    public Task<IReadOnlyList<UnprocessedConversation>> GetUnprocessedAsync(
        DateTimeOffset idleSince,
        int lineThreshold,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<UnprocessedConversation>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "SELECT id, person, tainted, noted, (SELECT MAX(number) FROM chat_lines WHERE chat = "
                        + "chats.id) AS last FROM chats WHERE last > noted AND (used_at <= $quiet OR last - noted >= "
                        + "$many) ORDER BY used_at DESC LIMIT 20",
                    ("$quiet", idleSince.ToUnixTimeMilliseconds()),
                    ("$many", lineThreshold)
                );
                using var reader = command.ExecuteReader();
                var all = new List<UnprocessedConversation>();
                while (reader.Read())
                {
                    all.Add(new(reader.GetString(0), reader.GetString(1), reader.GetBoolean(2), reader.GetInt32(4)));
                }

                return all;
            },
            cancellationToken
        );

    /// <summary>Records that memory extraction has processed the conversation up to this line.</summary>
    public Task MarkProcessedAsync(string id, int line, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Execute(connection, "UPDATE chats SET noted = $line WHERE id = $id", ("$line", line), ("$id", id)),
            cancellationToken
        );

    /// <summary>Permanently marks the conversation as containing untrusted text.</summary>
    public Task MarkTaintedAsync(string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => Execute(connection, "UPDATE chats SET tainted = 1 WHERE id = $id", ("$id", id)),
            cancellationToken
        );

    /// <summary>
    /// Returns the number of the last user line, 0 if there is none, or null if the user has no such conversation.
    /// </summary>
    public Task<int?> GetLastUserLineAsync(string userName, string id, CancellationToken cancellationToken) =>
        db.ReadAsync<int?>(
            connection => IsOwnedBy(connection, userName, id) ? GetLastUserLine(connection, id) : null,
            cancellationToken
        );

    /// <summary>
    /// Deletes the last user message and all later lines. Returns false and deletes nothing if this line is no longer
    /// the last user message.
    /// </summary>
    public async Task<bool> TruncateAsync(string userName, string id, int line, CancellationToken cancellationToken)
    {
        var found = false;
        await db.WriteAsync(
            connection =>
            {
                found = IsOwnedBy(connection, userName, id) && GetLastUserLine(connection, id) == line;
                if (!found)
                {
                    return;
                }

                Execute(
                    connection,
                    "DELETE FROM chat_lines WHERE chat = $id AND number >= $line",
                    ("$id", id),
                    ("$line", line)
                );
                Execute(
                    connection,
                    "UPDATE chats SET noted = MIN(noted, $line - 1) WHERE id = $id",
                    ("$id", id),
                    ("$line", line)
                );
                Execute(
                    connection,
                    "UPDATE chats SET summary = NULL, summary_line = 0 WHERE id = $id AND summary_line >= $line",
                    ("$id", id),
                    ("$line", line)
                );
            },
            cancellationToken
        );
        return found;
    }

    /// <summary>Returns false if the user has no such conversation.</summary>
    public async Task<bool> RenameAsync(string userName, string id, string title, CancellationToken cancellationToken)
    {
        var found = false;
        await db.WriteAsync(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "UPDATE chats SET title = $title WHERE id = $id AND person = $person",
                    ("$title", ToTitle(title)),
                    ("$id", id),
                    ("$person", userName)
                );
                found = command.ExecuteNonQuery() > 0;
            },
            cancellationToken
        );
        return found;
    }

    /// <summary>Returns the owner's user name, or null if the conversation does not exist.</summary>
    public Task<string?> GetOwnerAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = CreateCommand(connection, "SELECT person FROM chats WHERE id = $id", ("$id", id));
                return command.ExecuteScalar() as string;
            },
            cancellationToken
        );

    /// <summary>Returns the users who have chatted since a given time.</summary>
    public Task<IReadOnlyList<string>> GetActiveUsersAsync(DateTimeOffset since, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<string>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "SELECT DISTINCT person FROM chats WHERE used_at >= $since",
                    ("$since", since.ToUnixTimeMilliseconds())
                );
                using var reader = command.ExecuteReader();
                var all = new List<string>();
                while (reader.Read())
                {
                    all.Add(reader.GetString(0));
                }

                return all;
            },
            cancellationToken
        );

    /// <summary>
    /// Creates a conversation titled with the start of its first message. Deletes the user's oldest conversation if the
    /// limit is reached.
    /// </summary>
    public async Task<string> CreateAsync(string userName, string text, CancellationToken cancellationToken)
    {
        var id = Guid.CreateVersion7(time.GetUtcNow()).ToString("N");
        var title = ToTitle(text);
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        await db.WriteAsync(
            connection =>
            {
                Execute(
                    connection,
                    "INSERT INTO chats (id, person, title, started_at, used_at) VALUES ($id, $person, $title, $now, $now)",
                    ("$id", id),
                    ("$person", userName),
                    ("$title", title),
                    ("$now", now)
                );
                Execute(
                    connection,
                    "DELETE FROM chat_lines WHERE chat IN (SELECT id FROM chats WHERE person = $person AND id <> "
                        + "$id ORDER BY used_at DESC LIMIT -1 OFFSET $most)",
                    ("$person", userName),
                    ("$id", id),
                    ("$most", MaxConversationsPerUser - 1)
                );
                Execute(
                    connection,
                    "DELETE FROM chats WHERE id IN (SELECT id FROM chats WHERE person = $person AND id <> $id "
                        + "ORDER BY used_at DESC LIMIT -1 OFFSET $most)",
                    ("$person", userName),
                    ("$id", id),
                    ("$most", MaxConversationsPerUser - 1)
                );
            },
            cancellationToken
        );
        return id;
    }

    /// <summary>Appends lines in one transaction.</summary>
    public Task AddAsync(string id, IReadOnlyList<NewChatLine> lines, CancellationToken cancellationToken)
    {
        // Serialize outside the transaction, which blocks other writers.
        var rows = lines
            .Select(line =>
                (
                    Line: line,
                    Tools: line.Tools.Count == 0
                        ? (object)DBNull.Value
                        : JsonSerializer.Serialize(line.Tools, AgentJson.Default.IReadOnlyListChatToolLine),
                    Messages: JsonSerializer.Serialize(line.Messages, AIJsonUtilities.DefaultOptions),
                    Details: line.Details is null
                        ? (object)DBNull.Value
                        : JsonSerializer.Serialize(line.Details, AgentJson.Default.ChatDetails)
                )
            )
            .ToList();
        return db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow().ToUnixTimeMilliseconds();
                foreach (var (line, tools, messages, details) in rows)
                {
                    Execute(
                        connection,
                        "INSERT INTO chat_lines (chat, number, role, text, at, provider, tools, messages, details) "
                            + "SELECT $id, COALESCE((SELECT MAX(number) FROM chat_lines WHERE chat = $id), 0) + 1, $role, "
                            + "$text, $now, $provider, $tools, $messages, $details WHERE EXISTS (SELECT 1 FROM chats WHERE "
                            + "id = $id)",
                        ("$id", id),
                        ("$role", line.Role),
                        ("$text", line.Text),
                        ("$now", now),
                        ("$provider", line.Provider ?? (object)DBNull.Value),
                        ("$tools", tools),
                        ("$messages", messages),
                        ("$details", details)
                    );
                }

                Execute(connection, "UPDATE chats SET used_at = $now WHERE id = $id", ("$id", id), ("$now", now));
            },
            cancellationToken
        );
    }

    /// <summary>Returns false if the user has no such conversation.</summary>
    public async Task<bool> DeleteAsync(string userName, string id, CancellationToken cancellationToken)
    {
        var found = false;
        await db.WriteAsync(
            connection =>
            {
                found = IsOwnedBy(connection, userName, id);
                if (!found)
                {
                    return;
                }

                Execute(connection, "DELETE FROM chat_lines WHERE chat = $id", ("$id", id));
                Execute(connection, "DELETE FROM chats WHERE id = $id", ("$id", id));
            },
            cancellationToken
        );
        return found;
    }

    private static string ToTitle(string text) =>
        Jarvis.Safety.PlainText.Shown(text.ReplaceLineEndings(" ").Trim(), MaxTitleLength);

    private static string EscapeLike(string searchText) =>
        searchText
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("%", "\\%", StringComparison.Ordinal)
            .Replace("_", "\\_", StringComparison.Ordinal);

    private static bool IsOwnedBy(SqliteConnection connection, string userName, string id)
    {
        using var command = CreateCommand(
            connection,
            "SELECT 1 FROM chats WHERE id = $id AND person = $person",
            ("$id", id),
            ("$person", userName)
        );
        return command.ExecuteScalar() is not null;
    }

    private static int GetLastUserLine(SqliteConnection connection, string id)
    {
        using var command = CreateCommand(
            connection,
            "SELECT COALESCE(MAX(number), 0) FROM chat_lines WHERE chat = $id AND role = 'user'",
            ("$id", id)
        );
        return Convert.ToInt32(command.ExecuteScalar(), CultureInfo.InvariantCulture);
    }

    private static bool HasOutcome(SqliteConnection connection, string id, string call)
    {
        using var command = CreateCommand(
            connection,
            "SELECT 1 FROM chat_lines WHERE chat = $id AND role = 'outcome' AND instr(tools, $call) > 0",
            ("$id", id),
            ("$call", $"\"{call}\"")
        );
        return command.ExecuteScalar() is not null;
    }

    private static void Execute(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = CreateCommand(connection, sql, values);
        command.ExecuteNonQuery();
    }

    private static SqliteCommand CreateCommand(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }

    private static DateTimeOffset FromUnixMilliseconds(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);
}

/// <summary>A line to store, with the messages that represent it in a model's history.</summary>
internal sealed record NewChatLine(
    string Role,
    string Text,
    string? Provider,
    IReadOnlyList<ChatToolLine> Tools,
    IReadOnlyList<ChatMessage> Messages,
    ChatDetails? Details = null
);
