using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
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

    // These queries run before the first token of every answer.
    private static readonly Func<AppDbContext, string, ConversationEntity?> FindQuery = EF.CompileQuery(
        (AppDbContext context, string id) => context.Set<ConversationEntity>().SingleOrDefault(e => e.Id == id)
    );
    private static readonly Func<AppDbContext, string, int, IEnumerable<HistoryLine>> HistoryQuery = EF.CompileQuery(
        (AppDbContext context, string id, int after) =>
            context
                .Set<ChatLineEntity>()
                .Where(e => e.ConversationId == id && e.Number > after)
                .OrderByDescending(e => e.Number)
                .Take(MaxLines)
                .Select(e => new HistoryLine(e.Number, e.Role, e.Provider, ParseMessages(e.MessagesJson)))
    );
    private static readonly Func<AppDbContext, string, int?> LastLineQuery = EF.CompileQuery(
        (AppDbContext context, string id) =>
            context.Set<ChatLineEntity>().Where(e => e.ConversationId == id).Max(e => (int?)e.Number)
    );

    /// <summary>
    /// Lists a user's conversations, newest first. With search text, lists only those that contain it.
    /// </summary>
    public Task<IReadOnlyList<ChatSession>> ListAsync(
        string userName,
        string? searchText,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<ChatSession>>(
            context =>
            {
                var chats = context.Set<ConversationEntity>().Where(e => e.UserName == userName);
                if (!string.IsNullOrEmpty(searchText))
                {
                    var pattern = $"%{EscapeLike(searchText)}%";
                    chats = chats.Where(chat =>
                        EF.Functions.Like(chat.Title, pattern, "\\")
                        || context
                            .Set<ChatLineEntity>()
                            .Any(line => line.ConversationId == chat.Id && EF.Functions.Like(line.Text, pattern, "\\"))
                    );
                }

                return chats
                    .OrderByDescending(e => e.UsedAt)
                    .ThenByDescending(e => e.Id)
                    .Take(MaxConversationsPerUser)
                    .Select(e => new ChatSession(e.Id, e.Title, e.StartedAt, e.UsedAt))
                    .ToList();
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
            context =>
            {
                if (!IsOwnedBy(context, userName, id))
                {
                    return null;
                }

                var lines = Lines(context, id)
                    .OrderByDescending(e => e.Number)
                    .Take(all ? MaxExportedLines : MaxLines)
                    .Select(e => new ChatLine(
                        e.Number,
                        e.Role,
                        e.Text,
                        e.At,
                        e.Provider,
                        ParseTools(e.ToolsJson),
                        ParseDetails(e.DetailsJson)
                    ))
                    .ToList();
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
            context =>
            {
                if (FindQuery(context, id) is not { } chat || chat.UserName != userName)
                {
                    return null;
                }

                List<HistoryLine> lines = [.. HistoryQuery(context, id, chat.SummaryLine).Reverse()];
                var lastOmitted = lines.Count < MaxLines ? chat.SummaryLine : lines[0].Number - 1;
                return new(chat.Summary, lines, chat.Tainted)
                {
                    EarlierCalls = lastOmitted == 0 ? [] : ListCalls(context, id, lastOmitted),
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
            context =>
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.Id == id && e.SummaryLine < line)
                    .ExecuteUpdate(s => s.SetProperty(e => e.Summary, summary).SetProperty(e => e.SummaryLine, line)),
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
            context =>
            {
                var lines =
                    from line in context.Set<ChatLineEntity>()
                    join chat in context.Set<ConversationEntity>() on line.ConversationId equals chat.Id
                    where
                        line.Role == "assistant"
                        && line.At >= since
                        && (line.ToolsJson!.Contains("\"Running\"") || line.ToolsJson.Contains("\"AwaitingApproval\""))
                    orderby line.At descending
                    select new
                    {
                        chat.Id,
                        chat.UserName,
                        line.ToolsJson,
                    };
                return
                [
                    .. from line in lines.Take(MaxLines).ToList()
                    from call in ParseTools(line.ToolsJson)
                    where call.IsOpen && !HasOutcome(context, line.Id, call.ApprovalId ?? call.AuditId!)
                    select (line.Id, line.UserName, call),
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
            context =>
            {
                var chats =
                    from chat in context.Set<ConversationEntity>()
                    where
                        chat.UsedAt >= since
                        && context
                            .Set<ChatLineEntity>()
                            .Where(e => e.ConversationId == chat.Id && e.Role != "assistant")
                            .OrderByDescending(e => e.Number)
                            .Select(e => e.Role)
                            .FirstOrDefault() == "outcome"
                    orderby chat.UsedAt descending
                    select new { chat.Id, chat.UserName };
                return [.. chats.Take(MaxLines).AsEnumerable().Select(chat => (chat.Id, chat.UserName))];
            },
            cancellationToken
        );

    /// <summary>Whether the outcome of this call or approval has been posted to the conversation.</summary>
    public Task<bool> HasOutcomeAsync(string id, string call, CancellationToken cancellationToken) =>
        db.ReadAsync(context => HasOutcome(context, id, call), cancellationToken);

    /// <summary>
    /// Returns conversations with unprocessed lines that are idle or have reached the line threshold.
    /// </summary>
    public Task<IReadOnlyList<UnprocessedConversation>> GetUnprocessedAsync(
        DateTimeOffset idleSince,
        int lineThreshold,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<UnprocessedConversation>>(
            context =>
            {
                var unprocessed =
                    from chat in context.Set<ConversationEntity>()
                    let last = context
                        .Set<ChatLineEntity>()
                        .Where(e => e.ConversationId == chat.Id)
                        .Max(e => (int?)e.Number)
                        ?? 0
                    where
                        last > chat.ProcessedLine
                        && (chat.UsedAt <= idleSince || last - chat.ProcessedLine >= lineThreshold)
                    orderby chat.UsedAt descending
                    select new UnprocessedConversation(chat.Id, chat.UserName, chat.Tainted, last);
                return unprocessed.Take(MaxUnprocessed).ToList();
            },
            cancellationToken
        );

    /// <summary>Records that memory extraction has processed the conversation up to this line.</summary>
    public Task MarkProcessedAsync(string id, int line, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s => s.SetProperty(e => e.ProcessedLine, line)),
            cancellationToken
        );

    /// <summary>Permanently marks the conversation as containing untrusted text.</summary>
    public Task MarkTaintedAsync(string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s => s.SetProperty(e => e.Tainted, true)),
            cancellationToken
        );

    /// <summary>
    /// Returns the number of the last user line, 0 if there is none, or null if the user has no such conversation.
    /// </summary>
    public Task<int?> GetLastUserLineAsync(string userName, string id, CancellationToken cancellationToken) =>
        db.ReadAsync<int?>(
            context => IsOwnedBy(context, userName, id) ? GetLastUserLine(context, id) : null,
            cancellationToken
        );

    /// <summary>
    /// Deletes the last user message and all later lines. Returns false and deletes nothing if this line is no longer
    /// the last user message.
    /// </summary>
    public Task<bool> TruncateAsync(string userName, string id, int line, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (
                    FindQuery(context, id) is not { } chat
                    || chat.UserName != userName
                    || GetLastUserLine(context, id) != line
                )
                {
                    return false;
                }

                Lines(context, id).Where(e => e.Number >= line).ExecuteDelete();
                chat.ProcessedLine = Math.Min(chat.ProcessedLine, line - 1);
                if (chat.SummaryLine >= line)
                {
                    chat.Summary = null;
                    chat.SummaryLine = 0;
                }

                context.Save(chat);
                return true;
            },
            cancellationToken
        );

    /// <summary>Returns false if the user has no such conversation.</summary>
    public Task<bool> RenameAsync(string userName, string id, string title, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.Id == id && e.UserName == userName)
                    .ExecuteUpdate(s => s.SetProperty(e => e.Title, ToTitle(title))) > 0,
            cancellationToken
        );

    /// <summary>Returns the owner's user name, or null if the conversation does not exist.</summary>
    public Task<string?> GetOwnerAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => FindQuery(context, id)?.UserName, cancellationToken);

    /// <summary>Returns the users who have chatted since a given time.</summary>
    public Task<IReadOnlyList<string>> GetActiveUsersAsync(DateTimeOffset since, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<string>>(
            context =>
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.UsedAt >= since)
                    .Select(e => e.UserName)
                    .Distinct()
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
        var chat = new ConversationEntity
        {
            Id = Guid.CreateVersion7(now).ToString("N"),
            UserName = userName,
            Title = ToTitle(text),
            StartedAt = now,
            UsedAt = now,
        };
        return db.WriteAsync(
            context =>
            {
                // The database deletes their lines.
                context
                    .Set<ConversationEntity>()
                    .Where(e => e.UserName == userName)
                    .OrderByDescending(e => e.UsedAt)
                    .ThenByDescending(e => e.Id)
                    .Skip(MaxConversationsPerUser - 1)
                    .ExecuteDelete();
                context.Insert(chat);
                return chat.Id;
            },
            cancellationToken
        );
    }

    /// <summary>Appends lines in one transaction.</summary>
    public Task AddAsync(string id, IReadOnlyList<NewChatLine> lines, CancellationToken cancellationToken)
    {
        // Serialize outside the transaction, which blocks other writers.
        var rows = lines.Select(line => ToEntity(id, line)).ToList();
        return db.WriteAsync(
            context =>
            {
                if (FindQuery(context, id) is not { } chat)
                {
                    return;
                }

                chat.UsedAt = time.GetUtcNow();
                context.Save(chat);
                var number = LastLineQuery(context, id) ?? 0;
                foreach (var row in rows)
                {
                    row.Number = ++number;
                    row.At = chat.UsedAt;
                    context.Insert(row);
                }
            },
            cancellationToken
        );
    }

    /// <summary>Returns false if the user has no such conversation.</summary>
    public Task<bool> DeleteAsync(string userName, string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Set<ConversationEntity>().Where(e => e.Id == id && e.UserName == userName).ExecuteDelete() > 0,
            cancellationToken
        );

    private static string ToTitle(string text) =>
        Jarvis.Safety.PlainText.Shown(text.ReplaceLineEndings(" ").Trim(), MaxTitleLength);

    private static string EscapeLike(string searchText) =>
        searchText
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("%", "\\%", StringComparison.Ordinal)
            .Replace("_", "\\_", StringComparison.Ordinal);

    private static bool IsOwnedBy(AppDbContext context, string userName, string id) =>
        FindQuery(context, id)?.UserName == userName;

    private static int GetLastUserLine(AppDbContext context, string id) =>
        Lines(context, id).Where(e => e.Role == "user").Max(e => (int?)e.Number) ?? 0;

    private static bool HasOutcome(AppDbContext context, string id, string call)
    {
        var quotedCall = $"\"{call}\"";
        return Lines(context, id).Any(e => e.Role == "outcome" && e.ToolsJson!.Contains(quotedCall));
    }

    private static IQueryable<ChatLineEntity> Lines(AppDbContext context, string id) =>
        context.Set<ChatLineEntity>().Where(e => e.ConversationId == id);

    private static ChatLineEntity ToEntity(string id, NewChatLine line) =>
        new()
        {
            ConversationId = id,
            Role = line.Role,
            Text = line.Text,
            Provider = line.Provider,
            ToolsJson =
                line.Tools.Count == 0
                    ? null
                    : JsonSerializer.Serialize(line.Tools, AgentJson.Default.IReadOnlyListChatToolLine),
            MessagesJson = JsonSerializer.Serialize(line.Messages, AIJsonUtilities.DefaultOptions),
            DetailsJson = line.Details is null
                ? null
                : JsonSerializer.Serialize(line.Details, AgentJson.Default.ChatDetails),
        };

    private static List<ChatToolLine> ListCalls(AppDbContext context, string id, int lastLine) =>
        [
            .. context
                .Set<ChatLineEntity>()
                .Where(e => e.ConversationId == id && e.Number <= lastLine && e.ToolsJson != null)
                .Select(e => e.ToolsJson)
                .AsEnumerable()
                .SelectMany(ParseTools),
        ];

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
