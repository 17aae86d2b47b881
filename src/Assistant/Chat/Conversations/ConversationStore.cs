using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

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
    TurnEvent.Timing? Timing = null,
    IReadOnlyList<ChatChoice>? Choices = null
)
{
    /// <summary>The reasons that say why a provider failed or was skipped.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? ProviderErrors { get; init; }

    /// <summary>The results that the built-in assistant has read. The answer's text contains the text of each.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ResultView>? Results { get; init; }
}

/// <summary>The history for the next turn: a summary of the older turns, and the messages after it.</summary>
internal sealed record ConversationHistory(string? Summary, IReadOnlyList<HistoryLine> Lines, bool Tainted)
{
    public static ConversationHistory Empty { get; } = new(null, [], false);

    /// <summary>The tool calls of the lines before <see cref="Lines"/>.</summary>
    public IReadOnlyList<ChatToolLine> EarlierCalls { get; init; } = [];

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
    public const int MaxConversationsPerUser = 200;
    private const int MaxTitleLength = 80;
    private const int MaxLines = 200;
    private const int MaxUnprocessed = 20;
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
                connection
                    .Query<ChatSession>(
                        """
                        SELECT id, title, started_at, used_at FROM chats
                        WHERE person = @userName AND (@pattern IS NULL OR title LIKE @pattern ESCAPE '\'
                            OR EXISTS (SELECT 1 FROM chat_lines WHERE chat = chats.id AND text LIKE @pattern ESCAPE '\'))
                        ORDER BY used_at DESC, id DESC LIMIT @limit
                        """,
                        new
                        {
                            userName,
                            pattern = ToLikePattern(searchText),
                            limit = MaxConversationsPerUser,
                        }
                    )
                    .ToList(),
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

                var rows = connection.Query<ChatLineRow>(
                    """
                    SELECT number, role, text, at, provider, tools, details FROM chat_lines
                    WHERE chat = @id ORDER BY number DESC LIMIT @limit
                    """,
                    new { id, limit = all ? MaxExportedLines : MaxLines }
                );
                return [.. rows.Select(ToChatLine).Reverse()];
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
                if (Find(connection, id) is not { } chat || chat.Person != userName)
                {
                    return null;
                }

                var rows = connection.Query<HistoryLineRow>(
                    """
                    SELECT number, role, provider, messages FROM chat_lines
                    WHERE chat = @id AND number > @SummaryLine ORDER BY number DESC LIMIT @limit
                    """,
                    new
                    {
                        id,
                        chat.SummaryLine,
                        limit = MaxLines,
                    }
                );
                List<HistoryLine> lines = [.. rows.Select(ToHistoryLine).Reverse()];
                var lastOmitted = lines.Count < MaxLines ? chat.SummaryLine : lines[0].Number - 1;
                return new(chat.Summary, lines, chat.Tainted)
                {
                    EarlierCalls = lastOmitted == 0 ? [] : ListCalls(connection, id, lastOmitted),
                };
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
                connection.Execute(
                    "UPDATE chats SET summary = @summary, summary_line = @line WHERE id = @id AND summary_line < @line",
                    new
                    {
                        id,
                        line,
                        summary,
                    }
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
                var lines = connection.Query<ChatCallsRow>(
                    """
                    SELECT chats.id, person, tools FROM chat_lines JOIN chats ON chats.id = chat
                    WHERE role = 'assistant' AND at >= @since
                        AND (instr(tools, '"Running"') > 0 OR instr(tools, '"AwaitingApproval"') > 0)
                    ORDER BY at DESC LIMIT @limit
                    """,
                    new { since, limit = MaxLines }
                );
                return
                [
                    .. from line in lines
                    from call in ParseTools(line.Tools)
                    where call.IsOpen && !HasOutcome(connection, line.Id, call.ApprovalId ?? call.AuditId!)
                    select (line.Id, line.Person, call),
                ];
            },
            cancellationToken
        );

    /// <summary>Returns the conversations used since a given time that have an outcome after their last user message.</summary>
    public Task<IReadOnlyList<(string Id, string Person)>> GetWithLateOutcomeAsync(
        DateTimeOffset since,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(string, string)>>(
            connection =>
            {
                var chats = connection.Query<ConversationOwnerRow>(
                    """
                    SELECT id, person FROM chats
                    WHERE used_at >= @since AND 'outcome' =
                        (SELECT role FROM chat_lines WHERE chat = chats.id AND role <> 'assistant' ORDER BY number DESC LIMIT 1)
                    ORDER BY used_at DESC LIMIT @limit
                    """,
                    new { since, limit = MaxLines }
                );
                return [.. chats.Select(chat => (chat.Id, chat.Person))];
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
                connection
                    .Query<UnprocessedConversation>(
                        """
                        SELECT id, person AS user_name, tainted, last_line
                        FROM (SELECT *, coalesce((SELECT max(number) FROM chat_lines WHERE chat = chats.id), 0) AS last_line FROM chats)
                        WHERE last_line > noted AND (used_at <= @idleSince OR last_line - noted >= @lineThreshold)
                        ORDER BY used_at DESC LIMIT @limit
                        """,
                        new
                        {
                            idleSince,
                            lineThreshold,
                            limit = MaxUnprocessed,
                        }
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Records that memory extraction has processed the conversation up to this line.</summary>
    public Task MarkProcessedAsync(string id, int line, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("UPDATE chats SET noted = @line WHERE id = @id", new { id, line }),
            cancellationToken
        );

    /// <summary>Permanently marks the conversation as containing untrusted text.</summary>
    public Task MarkTaintedAsync(string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("UPDATE chats SET tainted = 1 WHERE id = @id", new { id }),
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
    public Task<bool> TruncateAsync(string userName, string id, int line, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (!IsOwnedBy(connection, userName, id) || GetLastUserLine(connection, id) != line)
                {
                    return false;
                }

                connection.Execute(
                    """
                    DELETE FROM chat_lines WHERE chat = @id AND number >= @line;
                    UPDATE chats SET noted = min(noted, @line - 1) WHERE id = @id;
                    UPDATE chats SET summary = NULL, summary_line = 0 WHERE id = @id AND summary_line >= @line
                    """,
                    new { id, line }
                );
                return true;
            },
            cancellationToken
        );

    /// <summary>Returns false if the user has no such conversation.</summary>
    public Task<bool> RenameAsync(string userName, string id, string title, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE chats SET title = @title WHERE id = @id AND person = @userName",
                    new
                    {
                        id,
                        userName,
                        title = ToTitle(title),
                    }
                ) > 0,
            cancellationToken
        );

    /// <summary>Returns the owner's user name, or null if the conversation does not exist.</summary>
    public Task<string?> GetOwnerAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => Find(connection, id)?.Person, cancellationToken);

    /// <summary>Returns the users who have chatted since a given time.</summary>
    public Task<IReadOnlyList<string>> GetActiveUsersAsync(DateTimeOffset since, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<string>>(
            connection =>
                connection
                    .Query<string>("SELECT DISTINCT person FROM chats WHERE used_at >= @since", new { since })
                    .ToList(),
            cancellationToken
        );

    /// <summary>
    /// Creates a conversation titled with the start of its first message. Deletes the user's oldest conversation if the
    /// limit is reached.
    /// </summary>
    public Task<string> CreateAsync(string userName, string text, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var id = Guid.CreateVersion7(now).ToString("N");
        var title = ToTitle(text);
        return db.WriteAsync(
            connection =>
            {
                // The database deletes their lines.
                connection.Execute(
                    """
                    DELETE FROM chats WHERE id IN (
                        SELECT id FROM chats WHERE person = @userName ORDER BY used_at DESC, id DESC LIMIT -1 OFFSET @kept)
                    """,
                    new { userName, kept = MaxConversationsPerUser - 1 }
                );
                connection.Execute(
                    "INSERT INTO chats (id, person, title, started_at, used_at) VALUES (@id, @userName, @title, @now, @now)",
                    new
                    {
                        id,
                        userName,
                        title,
                        now,
                    }
                );
                return id;
            },
            cancellationToken
        );
    }

    /// <summary>Appends lines in one transaction.</summary>
    public Task AddAsync(string id, IReadOnlyList<NewChatLine> lines, CancellationToken cancellationToken)
    {
        // Serialize outside the transaction, which blocks other writers.
        var rows = lines.Select(ToRow).ToList();
        return db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow();
                if (connection.Execute("UPDATE chats SET used_at = @now WHERE id = @id", new { id, now }) == 0)
                {
                    return;
                }

                foreach (var row in rows)
                {
                    connection.Execute(
                        """
                        INSERT INTO chat_lines (chat, number, role, text, at, provider, tools, messages, details)
                        VALUES (@id, (SELECT coalesce(max(number), 0) + 1 FROM chat_lines WHERE chat = @id),
                            @Role, @Text, @now, @Provider, @Tools, @Messages, @Details)
                        """,
                        new
                        {
                            id,
                            row.Role,
                            row.Text,
                            now,
                            row.Provider,
                            row.Tools,
                            row.Messages,
                            row.Details,
                        }
                    );
                }
            },
            cancellationToken
        );
    }

    /// <summary>Returns false if the user has no such conversation.</summary>
    public Task<bool> DeleteAsync(string userName, string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute("DELETE FROM chats WHERE id = @id AND person = @userName", new { id, userName }) > 0,
            cancellationToken
        );

    private static string ToTitle(string text) =>
        Jarvis.Safety.PlainText.Shown(text.ReplaceLineEndings(" ").Trim(), MaxTitleLength);

    private static string? ToLikePattern(string? searchText) =>
        string.IsNullOrEmpty(searchText) ? null : $"%{EscapeLike(searchText)}%";

    private static string EscapeLike(string searchText) =>
        searchText
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("%", "\\%", StringComparison.Ordinal)
            .Replace("_", "\\_", StringComparison.Ordinal);

    private static ConversationRow? Find(SqliteConnection connection, string id) =>
        connection.QueryFirstOrDefault<ConversationRow>(
            "SELECT person, summary, summary_line, tainted FROM chats WHERE id = @id",
            new { id }
        );

    private static bool IsOwnedBy(SqliteConnection connection, string userName, string id) =>
        Find(connection, id)?.Person == userName;

    private static int GetLastUserLine(SqliteConnection connection, string id) =>
        connection.ExecuteScalar<int>(
            "SELECT coalesce(max(number), 0) FROM chat_lines WHERE chat = @id AND role = 'user'",
            new { id }
        );

    private static bool HasOutcome(SqliteConnection connection, string id, string call) =>
        connection.ExecuteScalar<bool>(
            "SELECT EXISTS (SELECT 1 FROM chat_lines WHERE chat = @id AND role = 'outcome' AND instr(tools, @quotedCall) > 0)",
            new { id, quotedCall = $"\"{call}\"" }
        );

    private static NewChatLineRow ToRow(NewChatLine line) =>
        new(
            line.Role,
            line.Text,
            line.Provider,
            line.Tools.Count == 0
                ? null
                : JsonSerializer.Serialize(line.Tools, AgentJson.Default.IReadOnlyListChatToolLine),
            JsonSerializer.Serialize(line.Messages, AIJsonUtilities.DefaultOptions),
            line.Details is null ? null : JsonSerializer.Serialize(line.Details, AgentJson.Default.ChatDetails)
        );

    private static ChatLine ToChatLine(ChatLineRow row) =>
        new(row.Number, row.Role, row.Text, row.At, row.Provider, ParseTools(row.Tools), ParseDetails(row.Details));

    private static HistoryLine ToHistoryLine(HistoryLineRow row) =>
        new(row.Number, row.Role, row.Provider, ParseMessages(row.Messages));

    private static List<ChatToolLine> ListCalls(SqliteConnection connection, string id, int lastLine) =>
        connection
            .Query<string>(
                "SELECT tools FROM chat_lines WHERE chat = @id AND number <= @lastLine AND tools IS NOT NULL ORDER BY number",
                new { id, lastLine }
            )
            .SelectMany(ParseTools)
            .ToList();

    private static IReadOnlyList<ChatToolLine> ParseTools(string? json) =>
        json is null ? [] : JsonSerializer.Deserialize(json, AgentJson.Default.IReadOnlyListChatToolLine)!;

    private static ChatDetails? ParseDetails(string? json) =>
        json is null ? null : JsonSerializer.Deserialize(json, AgentJson.Default.ChatDetails);

    private static List<ChatMessage> ParseMessages(string json) =>
        JsonSerializer.Deserialize<List<ChatMessage>>(json, AIJsonUtilities.DefaultOptions)!;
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
