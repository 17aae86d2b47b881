using System.Text.Json;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A queued call and the stored answer that lists it.</summary>
internal sealed record QueuedCall(string Session, string UserName, int LineNumber, ChatToolLine Call);

/// <summary>Reads and updates the queued calls of stored answers, so a reloaded page shows their current state.</summary>
internal sealed class QueuedCallStore(AppDb db)
{
    private const int MaxLines = 1_000;

    /// <summary>The queued calls of one conversation, or of all conversations if the session is null. Newest answer first.</summary>
    public Task<List<QueuedCall>> ListAsync(string? session, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => List(connection, session), cancellationToken);

    /// <summary>Replaces the call with the same id. Returns false if its answer has been deleted.</summary>
    public async Task<bool> UpdateAsync(QueuedCall queued, CancellationToken cancellationToken)
    {
        var found = false;
        await db.WriteAsync(connection => found = Update(connection, queued), cancellationToken);
        return found;
    }

    private static List<QueuedCall> List(SqliteConnection connection, string? session)
    {
        using var command = connection.CreateCommand();
        command.CommandText = """
            SELECT id, person, number, tools FROM chats JOIN chat_lines ON chat = id
            WHERE id = coalesce($session, id) AND role = 'assistant' AND instr(tools, '"Queued"') > 0
            ORDER BY at DESC, number DESC LIMIT $limit
            """;
        command.Parameters.AddWithValue("$session", session ?? (object)DBNull.Value);
        command.Parameters.AddWithValue("$limit", MaxLines);
        using var reader = command.ExecuteReader();
        List<QueuedCall> queued = [];
        while (reader.Read())
        {
            foreach (var call in Parse(reader.GetString(3)).Where(c => c.Status is ToolStatus.Queued))
            {
                queued.Add(new(reader.GetString(0), reader.GetString(1), reader.GetInt32(2), call));
            }
        }

        return queued;
    }

    private static bool Update(SqliteConnection connection, QueuedCall queued)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT tools FROM chat_lines WHERE chat = $session AND number = $number";
        command.Parameters.AddWithValue("$session", queued.Session);
        command.Parameters.AddWithValue("$number", queued.LineNumber);
        List<ChatToolLine> calls = command.ExecuteScalar() is string json ? [.. Parse(json)] : [];
        var index = calls.FindIndex(c => c.CallId == queued.Call.CallId);
        if (index < 0)
        {
            return false;
        }

        calls[index] = queued.Call;
        command.CommandText = "UPDATE chat_lines SET tools = $tools WHERE chat = $session AND number = $number";
        command.Parameters.AddWithValue(
            "$tools",
            JsonSerializer.Serialize(calls, AgentJson.Default.IReadOnlyListChatToolLine)
        );
        command.ExecuteNonQuery();
        return true;
    }

    private static IReadOnlyList<ChatToolLine> Parse(string json) =>
        JsonSerializer.Deserialize(json, AgentJson.Default.IReadOnlyListChatToolLine) ?? [];
}
