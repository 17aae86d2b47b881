using System.Text.Json;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A queued call and the stored answer that lists it.</summary>
internal sealed record QueuedCall(string Session, string UserName, int LineNumber, ChatToolLine Call);

/// <summary>Reads and updates the queued calls of stored answers, so a reloaded page shows their current state.</summary>
internal sealed class QueuedCallStore(AppDb db)
{
    private const int MaxLines = 1_000;

    /// <summary>The queued calls of one conversation, or of all conversations if the session is null. Newest answer first.</summary>
    public Task<List<QueuedCall>> ListAsync(string? session, CancellationToken cancellationToken) =>
        db.ReadAsync(context => List(context, session), cancellationToken);

    /// <summary>Replaces the call with the same id. Returns false if its answer has been deleted.</summary>
    public Task<bool> UpdateAsync(QueuedCall queued, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Update(context, queued), cancellationToken);

    private static List<QueuedCall> List(AppDbContext context, string? session)
    {
        var lines =
            from chat in context.Set<ConversationEntity>()
            join line in context.Set<ChatLineEntity>() on chat.Id equals line.ConversationId
            where
                (session == null || chat.Id == session)
                && line.Role == "assistant"
                && line.ToolsJson!.Contains("\"Queued\"")
            orderby line.At descending, line.Number descending
            select new
            {
                chat.Id,
                chat.UserName,
                line.Number,
                line.ToolsJson,
            };
        return
        [
            .. from line in lines.Take(MaxLines).AsEnumerable()
            from call in Parse(line.ToolsJson!)
            where call.Status is ToolStatus.Queued
            select new QueuedCall(line.Id, line.UserName, line.Number, call),
        ];
    }

    private static bool Update(AppDbContext context, QueuedCall queued)
    {
        var line = context
            .Set<ChatLineEntity>()
            .Where(e => e.ConversationId == queued.Session && e.Number == queued.LineNumber);
        List<ChatToolLine> calls = line.Select(e => e.ToolsJson).SingleOrDefault() is { } json ? [.. Parse(json)] : [];
        var index = calls.FindIndex(c => c.CallId == queued.Call.CallId);
        if (index < 0)
        {
            return false;
        }

        calls[index] = queued.Call;
        var updatedJson = JsonSerializer.Serialize(calls, AgentJson.Default.IReadOnlyListChatToolLine);
        line.ExecuteUpdate(s => s.SetProperty(e => e.ToolsJson, updatedJson));
        return true;
    }

    private static IReadOnlyList<ChatToolLine> Parse(string json) =>
        JsonSerializer.Deserialize(json, AgentJson.Default.IReadOnlyListChatToolLine) ?? [];
}
