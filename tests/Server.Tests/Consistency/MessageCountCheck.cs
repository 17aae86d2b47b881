using System.Text.Json;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>A problem sends one message, and one when it ends. Any further message needs a user.</summary>
internal static class MessageCountCheck
{
    public static async Task<List<string>> RunAsync(ConsistencyWorld world, List<JsonElement> messages)
    {
        // A proposed fix, or a fix that cannot help.
        var calls = (await world.ListAsync("/api/events?type=incident.proposed&limit=200"))
            .Concat(await world.ListAsync("/api/events?type=incident.escalated&limit=200"))
            .Select(row => row.GetProperty("at").GetDateTimeOffset())
            .ToList();
        var threads = messages
            .Where(message => message.GetText("kind") is "problem")
            .GroupBy(message => message.GetText("thread")!)
            .Where(thread => thread.Key.Split(' ') is not ["power", _] && !world.Silenced.Contains(thread.Key));
        return
        [
            .. from thread in threads
            from pair in thread.Zip(thread.Skip(1))
            where !IsNeeded(pair.First, pair.Second, calls)
            select $"a needless second message: {pair.Second.GetText("title")} {pair.Second.GetText("text")}",
        ];
    }

    private static bool IsNeeded(JsonElement previous, JsonElement message, List<DateTimeOffset> calls)
    {
        var (wasOver, isOver) = (previous.GetProperty("over").GetBoolean(), message.GetProperty("over").GetBoolean());
        if (wasOver || isOver)
        {
            // A problem that returns and ends within seconds has only its end.
            return wasOver != isOver || GetTime(message) > GetTime(previous);
        }

        var isWorse = previous.GetText("severity") is "warning" && message.GetText("severity") is "critical";
        var isReminder = message.GetText("title")!.StartsWith("Still open", StringComparison.Ordinal);
        return isWorse || isReminder || calls.Exists(at => at > GetTime(previous) && at <= GetTime(message));
    }

    private static DateTimeOffset GetTime(JsonElement message) => message.GetProperty("at").GetDateTimeOffset();
}
